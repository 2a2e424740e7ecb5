// Read the clipboard's HTML, as Word, Google Docs and browsers write it, into Draft.js raw content.
(() => {
  const BLOCK = /^(P|DIV|H[1-6]|LI|UL|OL|DT|DD|BLOCKQUOTE|PRE|TABLE|CAPTION|TR|FIGURE|FIGCAPTION|SECTION|SUMMARY)$/;
  const HEADINGS = ["header-two", "header-three", "header-four"];
  // Each style's tags, and the CSS that turns it on and off.
  const STYLES = {
    BOLD: ["b, strong, th", /(^|;)font-weight:(bold|[6-9]00)/, /(^|;)font-weight:(normal|400)/],
    ITALIC: ["i, em", /(^|;)font-style:italic/, /(^|;)font-style:normal/],
    STRIKETHROUGH: ["s, strike", /line-through/],
    SUPERSCRIPT: ["sup", /vertical-align:super/],
    SUBSCRIPT: ["sub", /vertical-align:sub/],
    CODE: ["code"],
  };
  const LIST_TYPES = { a: "lower-alpha", A: "upper-alpha", i: "lower-roman", I: "upper-roman" };
  const ROMAN = Object.entries({ c: 100, xc: 90, l: 50, xl: 40, x: 10, ix: 9, v: 5, iv: 4, i: 1 });
  const BARE_LINK = /(https?:\/\/\S*[^\s.,;:!?)>”’"']|\b[\w.'+-]{1,64}@[\w-]+(?:\.[\w-]+)+)/;

  const toRoman = (number) => {
    const [letters, value] = ROMAN.find(([, each]) => each <= number) ?? [];
    return letters ? letters + toRoman(number - value) : "";
  };

  const formatNumber = (number, type) => {
    let text = String(number);
    if (/roman/.test(type)) text = toRoman(number);
    if (/alpha|latin/.test(type)) text = String.fromCharCode(97 + ((number - 1) % 26)).repeat(Math.ceil(number / 26));
    return type.startsWith("upper") ? text.toUpperCase() : text;
  };

  class Reader {
    blocks = [];
    entityMap = [];
    // How often each thing was left out or changed. The keys are those of MESSAGES in notice.js.
    changes = {};
    #block = null;
    #prefix = "";
    #classRules = new Map();
    #numbers = new Map();

    readText(text) {
      for (const line of text.split(/\r\n?|\n/)) {
        const item = line.match(/^[•·]\s+(.*)/);
        this.#start({ type: item ? "unordered-list-item" : "unstyled", depth: 0 });
        this.#addText((item?.[1] ?? line).replaceAll("\t", " "), { styles: [] });
      }
    }

    readHtml(html) {
      // Word describes its paragraph styles in a stylesheet.
      for (const [, name, rule] of html.matchAll(/^\s*p\.([\w-]+)[^{<]*\{([^}]*)\}/gm)) this.#classRules.set(name, rule);
      const { body } = new DOMParser().parseFromString(html, "text/html");
      this.topLevel = [...body.querySelectorAll("h1, p")].some((each) => this.#headingLevel(each) === 1) ? 1 : 2;
      this.#numberLists(body);
      this.#visit(body, { type: "unstyled", depth: 0, lists: 0, styles: [] });
    }

    #note(change) {
      this.changes[change] = (this.changes[change] ?? 0) + 1;
    }

    #css(element) {
      const rules = [this.#classRules.get(element.className), element.getAttribute("style")];
      return rules.join(";").replace(/\s/g, "").toLowerCase();
    }

    #headingLevel(element) {
      if (element.matches("[role=heading]")) return Number(element.getAttribute("aria-level") ?? 2);
      return Number((element.tagName.match(/^H(\d)/) ?? this.#css(element).match(/mso-outline-level:(\d)/))?.[1] ?? 0);
    }

    // The editor numbers every list 1, 2, 3, and Wagtail restarts one after nested bullets.
    // If that would change any number, all are kept as text.
    #numberLists(body) {
      let isPlain = !body.querySelector("ol + ol, ol :is(ol, ul, h1, h2, h3, h4), table ol, ol > [data-leveltext]");
      for (const list of body.querySelectorAll("ol")) {
        let next = list.start;
        list.querySelectorAll(":scope > li").forEach((item, position) => {
          const styled = `${this.#css(item)};${this.#css(list)}`.match(/list-style-type:([\w-]+)/);
          const number = item.value || next;
          const label = formatNumber(number, styled?.[1] ?? LIST_TYPES[list.type] ?? "");
          this.#numbers.set(item, `${label}. `);
          isPlain &&= label === String(position + 1);
          next = number + 1;
        });
      }
      if (isPlain) this.#numbers.clear();
      else this.#note("numbers");
    }

    #visit(node, outer) {
      if (node.nodeType === Node.TEXT_NODE) {
        return this.#addText(node.parentElement.closest("pre") ? node.data : node.data.replace(/[ \t\r\n]+/g, " "), outer);
      }
      if (node.nodeType !== Node.ELEMENT_NODE || node.matches("style, script, title, xml")) return;
      const css = this.#css(node);
      if (node.matches("del, .MsoCommentReference") || /display:none|mso-element:comment/.test(css)) {
        return this.#note("hidden");
      }
      if (node.matches("img, svg, video, iframe, object")) return this.#note("images");
      if (node.matches("br")) return this.#block && this.#append("\n", outer);
      if (/mso-tab-count/.test(css)) return this.#addText(" ", outer);
      if (/mso-list:ignore/.test(css)) return this.#readWordMarker(node, outer);
      if (node.matches("hr")) return this.#addRule();
      if (node.matches("table")) this.#note("tables");
      if (node.matches("td, th") && node.previousElementSibling) this.#addText(" | ", outer);

      const context = this.#enter(node, css, outer);
      this.#prefix = this.#numbers.get(node) ?? this.#prefix;
      // A list item stays one item, however many paragraphs it has.
      const isInItem = node.matches("li p, li div") && context.type.endsWith("list-item");
      const endBlock = () => {
        if (!BLOCK.test(node.tagName)) return;
        if (outer.isInRow) this.#addText(" ", outer);
        else if (!isInItem) this.#end();
        else if (this.#block && !this.#block.text.endsWith("\n")) this.#append("\n", outer);
      };
      endBlock();
      for (const child of node.childNodes) this.#visit(child, context);
      endBlock();
    }

    // Return the block type, styles and link that apply inside an element.
    #enter(element, css, outer) {
      const context = { ...outer, isInRow: outer.isInRow || element.matches("tr") };
      context.styles = Object.keys(STYLES).filter((name) => {
        const [tags, on, off] = STYLES[name];
        return !off?.test(css) && (outer.styles.includes(name) || element.matches(tags) || on?.test(css));
      });
      const href = element.matches("a") && element.getAttribute("href");
      if (href && /^(https?:|mailto:|tel:|\/|#(?!_))/i.test(href)) context.link = this.#addLink(href);
      else if (href) this.#note("links");
      if (context.isInRow) return context;

      if (element.matches("ul, ol")) context.lists += 1;
      if (element.matches("li")) {
        const type = element.matches("ol > li") ? "ordered-list-item" : "unordered-list-item";
        context.type = this.#numbers.has(element) ? "unstyled" : type;
        context.depth = Number(element.dataset.ariaLevel ?? element.getAttribute("aria-level") ?? context.lists);
      }
      context.depth = Number(css.match(/mso-list:l\d+level(\d)/)?.[1] ?? context.depth);
      const level = element.matches(".MsoTitle") ? 1 : this.#headingLevel(element);
      if (level) {
        const rank = Math.max(level - this.topLevel, 0);
        if (rank >= HEADINGS.length) this.#note("deepHeadings");
        context.type = HEADINGS[rank] ?? HEADINGS.at(-1);
      }
      return context;
    }

    // Word writes out each automatic number or bullet. A bullet may be a letter in a symbol font.
    #readWordMarker(marker, context) {
      const text = marker.textContent.trim();
      const isBullet = text === "o" || !/[a-z\d]/i.test(text) || /symbol|dings/.test(this.#css(marker.parentElement));
      if (isBullet && !context.isInRow) this.#start({ ...context, type: "unordered-list-item" });
      else this.#addText(`${isBullet ? "•" : text} `, context);
    }

    #addLink(url) {
      return this.entityMap.push({ type: "LINK", mutability: "MUTABLE", data: { url } }) - 1;
    }

    #addRule() {
      const key = this.entityMap.push({ type: "HORIZONTAL_RULE", mutability: "IMMUTABLE", data: {} }) - 1;
      this.#end();
      this.blocks.push({ type: "atomic", text: " ", inlineStyleRanges: [], entityRanges: [{ offset: 0, length: 1, key }] });
    }

    #start({ type, depth }) {
      this.#block = { type, depth, text: "", inlineStyleRanges: [], entityRanges: [] };
      this.blocks.push(this.#block);
    }

    #end() {
      if (this.#block) this.#block.text = this.#block.text.trimEnd();
      this.#block = null;
    }

    #addText(source, context) {
      let text = source;
      if (text.trim()) [text, this.#prefix] = [this.#prefix + (this.#prefix ? text.trimStart() : text), ""];
      if (!this.#block || /\s$/.test(this.#block.text)) text = text.trimStart();
      if (!text) return;
      if (!this.#block) this.#start(context);
      text.split(BARE_LINK).forEach((part, position) => {
        const url = position % 2 && (part.includes("://") ? part : `mailto:${part}`);
        this.#append(part, { ...context, link: context.link ?? (url ? this.#addLink(url) : undefined) });
      });
    }

    #append(text, { styles, link }) {
      const block = this.#block;
      // Draft.js counts code points.
      const range = { offset: [...block.text].length, length: [...text].length };
      block.text += text;
      const kept = styles.filter((style) => style !== "BOLD" || !HEADINGS.includes(block.type));
      block.inlineStyleRanges.push(...kept.map((style) => ({ ...range, style })));
      if (link !== undefined) block.entityRanges.push({ ...range, key: link });
    }
  }

  // Draftail puts its own content in this attribute when text is copied from an editor.
  const FRAGMENT = "data-draftjs-conductor-fragment";

  const readClipboard = (clipboard) => {
    const [html, text] = [clipboard.getData("text/html"), clipboard.getData("text/plain")];
    const copied = html.includes(FRAGMENT) && new DOMParser().parseFromString(html, "text/html").querySelector(`[${FRAGMENT}]`);
    if (copied) return { ...JSON.parse(copied.getAttribute(FRAGMENT)), changes: {} };
    const reader = new Reader();
    if (html) reader.readHtml(html);
    else reader.readText(text);
    const blocks = reader.blocks.filter((block) => block.text);
    // Part of a sentence keeps the spaces around it.
    const [only] = blocks;
    if (html && blocks.length === 1) {
      if (text.endsWith(" ") && !only.text.endsWith(" ")) only.text += " ";
      if (text.startsWith(" ")) {
        only.text = ` ${only.text}`;
        for (const range of [...only.inlineStyleRanges, ...only.entityRanges]) range.offset += 1;
      }
    }
    if (!blocks.length && clipboard.files.length) reader.changes.images ??= clipboard.files.length;
    return { blocks, entityMap: reader.entityMap, changes: reader.changes };
  };

  window.signpostPaste = { ...window.signpostPaste, readClipboard };
})();
