// Change a suggested resolution when the outcome changes. Wording that the clerk typed is never replaced.
for (const wording of document.querySelectorAll("textarea[data-suggestions]")) {
  const { field, byOutcome, known } = JSON.parse(wording.dataset.suggestions);
  const outcome = wording.form.elements[field];
  const status = Object.assign(document.createElement("p"), { className: "governance-quiet" });
  status.setAttribute("role", "status");
  wording.after(status);

  outcome.addEventListener("change", () => {
    if (!outcome.value) return;
    if (outcome.value === "approved_with_conditions") wording.form.querySelector("[data-conditions]")?.setAttribute("open", "");
    const current = wording.value.trim().split(/\s+/).join(" ");
    const isKept = current === byOutcome[outcome.value]?.trim().split(/\s+/).join(" ");
    if (current && (isKept || !known.includes(current))) {
      status.textContent = "Check that your wording matches this outcome.";
      return;
    }
    wording.value = byOutcome[outcome.value] ?? "";
    status.textContent = wording.value ? "This wording is a suggestion. Edit it to match what was agreed." : "";
  });
}
