// Keeps a copy of My list in this browser, so that its numbers and addresses can be read without a connection;
// templates/localoffer/shortlist/my_list_worker.js shows it then. No other page is kept. Without this script the list works as before.
const MY_LIST = `${location.origin}/local-offer/my-list/`;
const COPY = "my-list";

async function keep() {
  const page = await fetch(`${MY_LIST}offline/`);
  if (page.status === 204) {
    await caches.delete(COPY);
    const worker = await navigator.serviceWorker.getRegistration(MY_LIST);
    if (worker) await worker.unregister();
  } else if (page.ok) {
    const words = await page.clone().text();
    const style = new DOMParser().parseFromString(words, "text/html").querySelector("link[rel=stylesheet]").href;
    const copy = await caches.open(COPY);
    // One by one in the place of the old ones: whoever leaves the page meanwhile still has a copy.
    await copy.add(style);
    await copy.put(MY_LIST, page);
    const old = (await copy.keys()).filter(({ url }) => url !== MY_LIST && url !== style);
    await Promise.all(old.map((each) => copy.delete(each)));
    await navigator.serviceWorker.register(`${MY_LIST}worker.js`);
  }
}

// Whoever has just changed the list comes back to the listing that they pressed.
const isChanged = /^#(added|list)-/.test(location.hash);
if ((isChanged || location.origin + location.pathname === MY_LIST) && "serviceWorker" in navigator && "caches" in window) {
  keep().catch(() => {}); // the connection dropped, or the browser keeps nothing: the copy stays as it is
}
