// Tell the editor what a paste left out or changed, and offer the Word import.
(() => {
  const count = (number, noun) => (number === 1 ? `1 ${noun} was` : `${number} ${noun}s were`);
  const MESSAGES = {
    tables: (number) => `${count(number, "table")} pasted as text, with a line for each row.`,
    images: (number) => `${count(number, "image")} left out.`,
    numbers: () => "List numbers were pasted as text. Check them, because “4.2” or “(b)” can be copied as “2.” or “b.”.",
    hidden: () => "Comments, tracked deletions or hidden text were left out.",
    links: () => "Some links were pasted as plain text, such as those to a footnote or a file.",
    headings: () => "Headings were pasted as bold text, because this field cannot hold them.",
    deepHeadings: () => "Headings below the third level were moved up to it.",
    formatting: () => "Lists or formatting that this field cannot hold were removed.",
  };

  const create = (tag, properties, ...children) => {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children);
    return element;
  };

  const showNotice = (wrapper, changes) => {
    const items = Object.entries(MESSAGES)
      .filter(([name]) => changes[name])
      .map(([name, describe]) => create("li", {}, describe(changes[name])));
    if (!items.length) return;
    wrapper.parentElement.querySelector(".paste-notice")?.remove();
    const title = create("strong", {}, "Check what you pasted");
    const notice = create("div", { className: "paste-notice help-block help-warning" }, title, create("ul", {}, ...items));
    notice.setAttribute("role", "alert");
    // WordImportPanel shows this link on the pages that can be imported.
    const href = wrapper.closest("form").querySelector('a[href^="/admin/word/"]')?.href;
    if (href && (changes.tables || changes.images || changes.numbers)) {
      const link = create("a", { href }, "import the Word file");
      // Autosave may since have created the page, and the import should not make a second one.
      link.addEventListener("click", () => {
        const saved = window.location.pathname.match(/^\/admin\/pages\/(\d+)\/edit/);
        if (saved) link.href = `/admin/word/pages/${saved[1]}/`;
      });
      notice.append(create("p", {}, "To keep tables, images and numbers, ", link, " instead."));
    }
    const onclick = () => {
      notice.remove();
      wrapper.querySelector("[contenteditable=true]").focus();
    };
    notice.append(create("button", { type: "button", className: "button button-small", onclick }, "Dismiss"));
    wrapper.after(notice);
    requestAnimationFrame(() => notice.scrollIntoView({ block: "center" }));
  };

  window.signpostPaste = { ...window.signpostPaste, showNotice };
})();
