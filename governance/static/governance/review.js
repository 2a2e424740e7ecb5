// Store unsent comments in the browser, because a phone may close or reload the page at any time.
const form = document.getElementById("review");
const withoutSpaces = (text) => text.replace(/\s/g, "");

for (const box of form.querySelectorAll("textarea")) {
  const key = `review-${form.dataset.reviewer}-${box.name}`;
  const sent = Array.from(form.querySelectorAll(`[data-sent="${box.name}"]`), (each) => withoutSpaces(each.textContent));
  // Text is forgotten only once the server shows that it has it.
  if (sent.includes(withoutSpaces(localStorage.getItem(key) || ""))) localStorage.removeItem(key);
  box.value = box.value || localStorage.getItem(key) || "";
  if (box.value) {
    box.closest("details").open = true;
    document.getElementById("unsent").hidden = false;
    document.querySelector("#unsent a").href = `#${box.id}`;
  }
  box.addEventListener("input", () => (box.value ? localStorage.setItem(key, box.value) : localStorage.removeItem(key)));
}
