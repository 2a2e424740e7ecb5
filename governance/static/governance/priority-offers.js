// Add an offer's titles to a text area, after any lines that are already there.
for (const button of document.querySelectorAll(".priority-offer [data-fills]")) {
  button.addEventListener("click", () => {
    const field = document.getElementById(button.dataset.fills);
    const typed = field.value.split("\n").filter((line) => line.trim());
    const titles = [...button.parentElement.querySelectorAll("[data-title]")].map((title) => title.textContent);
    field.value = [...new Set([...typed, ...titles])].join("\n");
    field.dispatchEvent(new Event("input", { bubbles: true }));
    field.focus();
  });
}
