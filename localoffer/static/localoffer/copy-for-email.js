// Copies the list both with its formatting and as plain text, so that the email program can take whichever it uses.
const list = document.getElementById("email-html");
const status = document.getElementById("copy-status");

async function copyList() {
  const html = new Blob([list.innerHTML], { type: "text/html" });
  const text = new Blob([document.getElementById("email-text").value], { type: "text/plain" });
  try {
    await navigator.clipboard.write([new ClipboardItem({ "text/html": html, "text/plain": text })]);
    status.textContent = "Copied. Paste it into your email.";
  } catch {
    getSelection().selectAllChildren(list);
    status.textContent = "The list is selected. Press Ctrl+C or ⌘C to copy it.";
  }
}

document.getElementById("copy-email")?.addEventListener("click", copyList);
