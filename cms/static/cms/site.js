import { initAll } from "./govuk-frontend.min.js";

initAll();

// A video block is a plain link. Nothing is requested from the video site until the link is pressed.
for (const link of document.querySelectorAll("a[data-video-player]")) {
  link.addEventListener("click", (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    const player = document.createElement("iframe");
    player.title = link.dataset.videoTitle;
    player.allow = "autoplay; fullscreen; picture-in-picture";
    // YouTube refuses to play unless it is told the site's origin. The page's path is not sent.
    player.referrerPolicy = "strict-origin";
    player.src = link.dataset.videoPlayer;
    link.replaceWith(player);
    player.focus();
  });
}

// A listing's URL has no postcode, because families share it. So its links to the pages below take
// the filters from the page that the family came from. Nothing is stored.
const CARRIED = ["near", "miles", "age", "cost", "access"];
const FILTERED_PATH = /^\/local-offer\/((search|whats-on|places-to-go|my-list)\/)?$/;

function takesFilters(url) {
  return url.origin === location.origin && FILTERED_PATH.test(url.pathname);
}

function carryFilters(previous) {
  const filters = [...previous.searchParams].filter(([name, value]) => CARRIED.includes(name) && value);
  if (!filters.length) return;
  for (const link of document.querySelectorAll("a[href]")) {
    if (takesFilters(link) && !link.search && !link.hash) link.search = new URLSearchParams(filters);
  }
  for (const form of document.querySelectorAll("form[role=search]")) {
    if (!takesFilters(new URL(form.action))) continue;
    for (const [name, value] of [...filters, ["about", ""]]) {
      form.append(Object.assign(document.createElement("input"), { type: "hidden", name, value }));
    }
  }
}

// The link to a listing may carry the chosen day or session, which is not one of these filters.
const hasOwnFilters = location.search.replace(/^\?(day|session)=[\w-]+$/, "") || document.getElementById("filters");
if (!hasOwnFilters && document.referrer && takesFilters(new URL(document.referrer))) carryFilters(new URL(document.referrer));
