// Progressive enhancement for a meeting: a live quorum check and public heading, "Mark all present" and an unsaved-changes warning.
const attendance = document.querySelector("[data-attendance]");
const allPresent = document.querySelector("[data-all-present]");
const heading = document.querySelector("[data-heading]");
const saved = document.querySelector("[data-saved]");

// Apologies and absences that are already entered are kept, and substitutes are left for the clerk.
function markAllPresent() {
  for (const row of attendance.querySelectorAll("[data-member]")) {
    if (!row.querySelector('[type="radio"]:checked')?.value) row.querySelector('[type="radio"][value="present"]').checked = true;
  }
  attendance.dispatchEvent(new Event("change", { bubbles: true }));
}

async function ask() {
  // The form may also hold a decision, whose text must not end up in a URL.
  const typed = [...new FormData(attendance.closest("form"))].filter(([name]) => name.startsWith("member-"));
  const answer = await fetch(`${attendance.dataset.quorum}?${new URLSearchParams(typed)}`);
  if (!answer.ok) return;
  const { sentences } = await answer.json();
  attendance.querySelector("[data-quorum-sentence]").textContent = `If saved: ${sentences.join(" ")}`;
}

// The space bar toggles whether a member is present.
function toggle(event) {
  const choice = event.target;
  if (event.key !== " " || !choice.checked || !choice.name.endsWith("-state")) return;
  const other = choice.value === "present" ? "absent" : "present";
  const next = attendance.querySelector(`[name="${CSS.escape(choice.name)}"][value="${other}"]`);
  event.preventDefault();
  next.checked = true;
  next.focus();
  next.dispatchEvent(new Event("change", { bubbles: true }));
}

let headingRequest;

async function showHeading() {
  // A slow answer about an earlier outcome must not replace a later one.
  headingRequest?.abort();
  headingRequest = new AbortController();
  const { signal } = headingRequest;
  try {
    const body = new URLSearchParams(new FormData(heading.closest("form")));
    const response = await fetch(heading.dataset.heading, { method: "POST", body, signal });
    const preview = await response.json();
    if (heading.textContent !== preview.heading) heading.textContent = preview.heading;
  } catch {
    if (!signal.aborted) heading.textContent = "The heading could not be loaded. Check the outcome before you save.";
  }
}

// Forms with unsaved input. Each is submitted separately, so submitting one loses the input in the others.
const typed = new Set();

function notSaved(event) {
  if (saved && typed.size === 0) saved.textContent = "You have unsaved changes.";
  typed.add(event.currentTarget);
}

function warn(event) {
  if (typed.size > 0) event.preventDefault();
}

heading?.closest("form").addEventListener("change", showHeading);
allPresent?.removeAttribute("hidden");
allPresent?.addEventListener("click", markAllPresent);
attendance?.addEventListener("change", ask);
attendance?.addEventListener("keydown", toggle);
for (const form of document.querySelectorAll("form[data-typed]")) {
  form.addEventListener("input", notSaved);
  form.addEventListener("change", notSaved);
  form.addEventListener("submit", () => typed.delete(form));
}
window.addEventListener("beforeunload", warn);
