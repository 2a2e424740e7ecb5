// Applies the filters without reloading the page. It fetches the page that the form would open and copies in
// each element marked data-updates. Those marked data-updates="on-submit" wait for a button, so that nothing is lost
// while someone is typing. Without this script the form is an ordinary GET form.
const MENU_LINKS = ".govuk-service-navigation__link";
const panel = document.getElementById("filters");
const status = document.getElementById("results-status");
let shownQuery = location.search;
let controller = new AbortController();

// Copy in the new content, keeping the expanded facets, the focused control and its position on the screen.
function replaceContent(page, isSubmitted) {
  for (const facet of panel.querySelectorAll("details")) {
    const replacement = page.getElementById(facet.id);
    if (replacement) replacement.open = facet.open;
  }
  const focused = panel.contains(document.activeElement) ? document.activeElement : null;
  const top = focused && focused.getBoundingClientRect().top;
  for (const region of document.querySelectorAll("[data-updates]")) {
    if (region.dataset.updates === "on-submit" && !isSubmitted) continue;
    const replacement = page.getElementById(region.id);
    region.textContent = "";
    if (replacement) region.append(...replacement.childNodes);
  }
  const menu = page.querySelectorAll(MENU_LINKS);
  document.querySelectorAll(MENU_LINKS).forEach((link, index) => link.setAttribute("href", menu[index].getAttribute("href")));
  document.title = page.title;
  if (!focused) return;
  // A cleared checkbox is no longer offered if it has no results.
  const control = focused.isConnected ? focused : document.getElementById(focused.id) || panel.querySelector("summary");
  if (control) {
    control.focus({ preventScroll: true });
    scrollBy(0, control.getBoundingClientRect().top - top);
  }
}

// Return whether the results were updated.
async function applyFilters(form, isSubmitted) {
  controller.abort();
  controller = new AbortController();
  const filledFields = [...new FormData(form)].filter(([, value]) => value);
  let url = `${form.action}?${new URLSearchParams(filledFields)}`;
  try {
    const response = await fetch(url, { signal: controller.signal });
    if (!response.ok) throw new Error(response.statusText);
    url = response.url; // search redirects, to drop the fields that only repeat the query
    replaceContent(new DOMParser().parseFromString(await response.text(), "text/html"), isSubmitted);
  } catch (error) {
    if (error.name !== "AbortError") location.assign(url); // let the browser show what went wrong
    return false;
  }
  history.replaceState(null, "", url + location.hash);
  shownQuery = location.search;
  const messages = document.querySelectorAll(".search-problems, .govuk-error-summary, [data-announce]");
  status.textContent = [...messages].map((message) => message.textContent).join(" ");
  return true;
}

panel.addEventListener("change", ({ target }) => {
  // A text field changes as it loses the focus, and an update then would move the control being pressed.
  if (target.matches("select, [type=checkbox]")) applyFilters(target.form, false);
});
panel.addEventListener("submit", async (event) => {
  event.preventDefault();
  // On a phone the panel covers the results. Moving to another fragment closes it and focuses the count.
  const isCollapsible = document.getElementById("close-filters").offsetParent !== null;
  if ((await applyFilters(event.target, true)) && isCollapsible) location.replace("#results-summary");
});
// Opening the panel adds a history entry, which still has the earlier filters.
addEventListener("popstate", () => {
  if (location.search !== shownQuery) location.reload();
});
