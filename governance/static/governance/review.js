// Store a reviewer's unsent comments in the browser, because a phone may close or reload the page at any time.
const prefix = `review-${document.querySelector("[data-reviewer]").dataset.reviewer}-`;
const notice = document.getElementById("unsent");
const stored = (name) => localStorage.getItem(prefix + name) || "";
const withoutSpaces = (text) => text.replace(/\s/g, "");

// Text is forgotten only once the server shows that it has it.
for (const { dataset, textContent } of document.querySelectorAll("[data-sent]")) {
  if (withoutSpaces(textContent) === withoutSpaces(stored(dataset.sent))) localStorage.removeItem(prefix + dataset.sent);
}

for (const box of document.querySelectorAll("#review textarea")) {
  const key = prefix + box.name;
  box.value = box.value || stored(box.name);
  if (box.value) {
    box.closest("details").open = true;
    notice.hidden = false;
    notice.querySelector("a").href = `#${box.id}`;
  }
  box.addEventListener("input", () => (box.value ? localStorage.setItem(key, box.value) : localStorage.removeItem(key)));
}

// The page for a link that has ended gives the text back.
const returned = document.getElementById("unsent-text");
if (returned) {
  const keys = Object.keys(localStorage).filter((key) => key.startsWith(prefix));
  returned.value = keys.map((key) => localStorage.getItem(key)).join("\n\n");
  notice.hidden = !returned.value;
}
