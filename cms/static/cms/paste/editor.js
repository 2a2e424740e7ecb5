// Paste into rich text editors. Draftail's own paste drops tables, pictures and phone links without saying so. It also
// renumbers every paragraph in the field that starts like "7. ", pasted or not, by making it a list item.
(() => {
  // Reduce content to what this editor allows, and add to its `changes`.
  const fit = ({ blocks, entityMap, changes }, options) => {
    const allows = (kind, name) => options[kind].some(({ type }) => type === name);
    const isRule = (block) => entityMap[block.entityRanges[0]?.key]?.type === "HORIZONTAL_RULE";
    let openLists = [];
    const fitted = blocks.filter((block) => {
      if (block.type === "atomic") {
        if (isRule(block) ? options.enableHorizontalRule : allows("entityTypes", "IMAGE")) return true;
        changes.formatting = 1;
        return false;
      }
      if (block.type !== "unstyled" && !allows("blockTypes", block.type)) {
        const isHeading = block.type.startsWith("header");
        if (isHeading) block.inlineStyleRanges.push({ offset: 0, length: [...block.text].length, style: "BOLD" });
        changes[isHeading ? "headings" : "formatting"] = 1;
        block.type = "unstyled";
      }
      // A list cannot skip a level, as Word's bullets under a numbered paragraph do.
      openLists = block.type.endsWith("list-item") ? [...openLists.filter((each) => each < block.depth), block.depth] : [];
      block.depth = Math.min(Math.max(openLists.length - 1, 0), options.maxListNesting);
      const styles = block.inlineStyleRanges.filter(({ style }) => !style.startsWith("COMMENT-") || allows("inlineStyles", style));
      block.inlineStyleRanges = styles.filter(({ style }) => allows("inlineStyles", style));
      if (block.inlineStyleRanges.length < styles.length) changes.formatting = 1;
      const links = block.entityRanges;
      block.entityRanges = links.filter(({ key }) => allows("entityTypes", entityMap[key].type));
      if (block.entityRanges.length < links.length) changes.links = 1;
      return true;
    });
    return { blocks: fitted, entityMap };
  };

  const insert = (state, { blocks, entityMap }) => {
    const { EditorState, Modifier, convertFromRaw } = window.DraftJS;
    const selection = state.getSelection();
    let content = state.getCurrentContent();
    const hasTextBefore = selection.getStartOffset() > 0;
    const hasTextAfter = selection.getEndOffset() < content.getBlockForKey(selection.getEndKey()).getLength();
    // The first and last blocks merge with the text around them, which only a paragraph should do.
    const padding = ({ type }, hasText) =>
      type === "atomic" || (hasText && blocks.length > 1 && type !== "unstyled") ? [{ type: "unstyled", text: "" }] : [];
    const padded = [...padding(blocks[0], hasTextBefore), ...blocks, ...padding(blocks.at(-1), hasTextAfter)];
    content = Modifier.replaceWithFragment(content, selection, convertFromRaw({ blocks: padded, entityMap }).getBlockMap());
    if (padded.length === 1 && blocks[0].type !== "unstyled" && !hasTextBefore && !hasTextAfter) {
      content = Modifier.setBlockType(content, content.getSelectionAfter(), blocks[0].type);
    }
    // Draftail runs its paste filter only after a change named "insert-fragment".
    return EditorState.push(state, content, "paste");
  };

  const onPaste = (event) => {
    const wrapper = event.target.closest?.(".public-DraftEditor-content")?.closest(".Draftail-Editor__wrapper");
    const editor = wrapper?.parentElement.querySelector("input[type=hidden]")?.draftailEditor;
    if (!editor) return;
    const state = editor.getEditorState();
    // Wagtail makes the selected text a link when a URL or email address is pasted over it.
    const isLink = /^(https?:\/\/\S+|[\w.+-]+@[\w-]+(\.[\w-]+)+)$/.test(event.clipboardData.getData("text/plain"));
    if (isLink && !state.getSelection().isCollapsed()) return;
    const pasted = window.signpostPaste.readClipboard(event.clipboardData);
    const content = fit(pasted, editor.props);
    if (content.blocks.length) editor.onChange(insert(state, content));
    event.preventDefault();
    event.stopPropagation();
    window.signpostPaste.showNotice(wrapper, pasted.changes);
  };

  document.addEventListener("paste", onPaste, { capture: true });
})();
