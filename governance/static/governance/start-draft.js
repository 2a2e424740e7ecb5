// Suggest a title and period for the chosen document, unless the user has typed their own.
(() => {
  const select = document.getElementById("id_document");
  if (!select) return;
  const suggestions = JSON.parse(document.getElementById("edition-suggestions").textContent);
  let previous = suggestions[select.value] || {};

  select.addEventListener("change", () => {
    const next = suggestions[select.value] || {};
    for (const name of ["title", "period"]) {
      const input = select.form.elements[name];
      if (!input.value || input.value === previous[name]) input.value = next[name] || "";
    }
    previous = next;
  });
})();
