// Returns a line for each split word or number, each squeezed column, and a page that scrolls sideways.
() => {
  const SQUEEZED_LINES = 5;
  const SQUEEZED_EMS = 6;
  // Email and web addresses, file names and hashes may break anywhere.
  const BREAKABLE = /\S*(@|\/|[a-z]\.[a-z]|[\da-f]{30})\S*/gi;
  const PHONE_NUMBER = /\b\d{3,5}(\s\d{3,6})+\b/;
  const NUMBER = /£?\d+([,.:]\d+)*%?/;
  // Chinese has no spaces, so a line may end after any character.
  const WORD = /[[\p{L}\p{M}]--\p{Script=Han}]+/v;
  const UNBREAKABLE = new RegExp([PHONE_NUMBER, NUMBER, WORD].map((pattern) => pattern.source).join("|"), "gv");

  const root = document.documentElement;
  const pageWidth = document.querySelector(".govuk-width-container")?.clientWidth ?? root.clientWidth;
  const faults = [];

  function report(kind, element, text) {
    const path = [element.parentElement.closest("[class]"), element].filter(Boolean);
    const selector = path.map((each) => [each.localName, ...each.classList].join(".")).join(" ");
    faults.push(`${kind}: “${text.trim().replace(/\s+/g, " ").slice(0, 50)}” in ${selector}`);
  }

  // Text for screen readers is clipped to a point, or placed off the page.
  function isSeen(element) {
    if (!element.checkVisibility({ visibilityProperty: true })) return false;
    for (let each = element; each; each = each.parentElement) {
      const box = each.getBoundingClientRect();
      const isClipped = box.width <= 1 && getComputedStyle(each).overflowX !== "visible";
      if (isClipped || box.right < 0) return false;
    }
    return true;
  }

  function measure(node, start, end) {
    const range = document.createRange();
    range.setStart(node, start);
    range.setEnd(node, end);
    const boxes = [...range.getClientRects()].filter((box) => box.width > 0);
    const widths = boxes.map((box) => box.width);
    return {
      lines: new Set(boxes.map((box) => Math.round(box.top))).size,
      widest: Math.max(...widths),
      length: widths.reduce((sum, width) => sum + width, 0),
    };
  }

  function findSplitWords(node) {
    const text = node.data.replace(BREAKABLE, (address) => " ".repeat(address.length));
    for (const { 0: word, index } of text.matchAll(UNBREAKABLE)) {
      const { lines, length } = measure(node, index, index + word.length);
      const couldFit = length <= pageWidth;
      const kind = PHONE_NUMBER.test(word) ? "split phone number" : "split";
      if (lines > 1 && couldFit) report(kind, node.parentElement, word);
    }
  }

  function isSqueezed(node, { lines, widest }) {
    const style = getComputedStyle(node.parentElement);
    const isNarrow = widest < SQUEEZED_EMS * parseFloat(style.fontSize);
    return lines >= SQUEEZED_LINES && isNarrow && style.whiteSpaceCollapse === "collapse";
  }

  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode;
    if (!node.data.trim()) continue;
    const size = measure(node, 0, node.length);
    if (size.lines < 2 || !isSeen(node.parentElement)) continue;
    findSplitWords(node);
    if (isSqueezed(node, size)) report("squeezed", node.parentElement, node.data);
  }

  // Text that may not break runs into the next column instead.
  for (const cell of document.querySelectorAll("th, td")) {
    const spills = cell.scrollWidth > cell.clientWidth + 1 && getComputedStyle(cell).overflowX === "visible";
    if (spills && isSeen(cell)) report("squeezed", cell, cell.innerText);
  }

  // A table that stacks on a phone has no need to scroll.
  for (const box of document.querySelectorAll(".scrolls:has(.stacks)")) {
    if (box.scrollWidth > box.clientWidth) report("scrolls sideways", box, box.innerText);
  }

  if (root.scrollWidth > root.clientWidth) {
    const sticksOut = (element) => element.getBoundingClientRect().right > root.clientWidth + 1;
    const candidates = [...document.body.querySelectorAll(":not(.scrolls *)")];
    const culprit = candidates.find(sticksOut) ?? document.body;
    report("scrolls sideways", culprit, culprit.textContent);
  }
  return faults;
}
