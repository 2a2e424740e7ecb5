// Shares and prints My list, and caches it, so that its contact details can be read offline. No other page is cached.
// templates/localoffer/shortlist/my_list_worker.js serves the copy. The list also works without this script.
const MY_LIST = `${location.origin}/local-offer/my-list/`;
const CACHE_NAME = "my-list";

async function updateCache() {
  const page = await fetch(`${MY_LIST}offline/`);
  if (page.status === 204) {
    await caches.delete(CACHE_NAME);
    const worker = await navigator.serviceWorker.getRegistration(MY_LIST);
    if (worker) await worker.unregister();
  } else if (page.ok) {
    const html = await page.clone().text();
    const style = new DOMParser().parseFromString(html, "text/html").querySelector("link[rel=stylesheet]").href;
    const cache = await caches.open(CACHE_NAME);
    // Add the new entries before deleting old ones, so that a copy remains if the user leaves the page midway.
    await cache.add(style);
    await cache.put(MY_LIST, page);
    const old = (await cache.keys()).filter(({ url }) => url !== MY_LIST && url !== style);
    await Promise.all(old.map((request) => cache.delete(request)));
    await navigator.serviceWorker.register(`${MY_LIST}worker.js`);
  }
}

function enableSharing(panel) {
  const link = document.getElementById("share-link");
  const copy = document.getElementById("copy-link");
  const status = copy.querySelector("[role=status]");

  copy.hidden = false;
  copy.querySelector("button").addEventListener("click", async () => {
    link.select();
    try {
      await navigator.clipboard.writeText(link.value);
      status.textContent = "Link copied";
    } catch {
      status.textContent = "The link is selected. Copy it from the box.";
    }
  });

  panel.querySelector("summary").addEventListener("click", async (event) => {
    if (panel.open || !navigator.share) return;
    event.preventDefault();
    try {
      await navigator.share({ title: "My Local Offer list", url: link.value });
    } catch {
      panel.open = true; // it failed, or had no app that suited
    }
  });
}

const sharePanel = document.getElementById("share");
if (sharePanel) enableSharing(sharePanel);

// A phone's own print command is hard to find.
const printList = document.getElementById("print-list");
if (printList) {
  printList.hidden = false;
  printList.querySelector("button").addEventListener("click", () => window.print());
}

// The Back button shows a page as it was, so its buttons would not show what has been saved since.
async function reloadIfListChanged() {
  const response = await fetch(`${MY_LIST}checksum/`);
  const drawnWith = document.querySelector("[data-my-list]").dataset.myList;
  if (response.ok && (await response.text()) !== drawnWith) location.reload();
}

addEventListener("pageshow", (event) => {
  const isRestored = event.persisted || performance.getEntriesByType("navigation")[0]?.type === "back_forward";
  if (isRestored && document.querySelector(".my-list-button")) reloadIfListChanged().catch(() => {}); // offline
});

// After changing the list, the user is redirected to that listing's fragment.
const isChanged = /^#(added|list)-/.test(location.hash);
if ((isChanged || location.origin + location.pathname === MY_LIST) && "serviceWorker" in navigator && "caches" in window) {
  updateCache().catch(() => {}); // offline, or storage is unavailable: leave the cache unchanged
}
