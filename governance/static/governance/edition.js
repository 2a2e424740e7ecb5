// Open the tab that holds the section in the URL's anchor, which the server never sees.
(() => {
  function openSection() {
    const id = location.hash.slice(1);
    const tab = document.querySelector(`[data-sections~="${CSS.escape(id)}"]:not([aria-current])`);
    if (tab) location.replace(tab.href + location.hash);
  }

  openSection();
  window.addEventListener("hashchange", openSection);
})();
