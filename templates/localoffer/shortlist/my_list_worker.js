// Serves the copy of My list cached by localoffer/static/localoffer/my-list.js when offline. The worker's scope is
// the My list URL, so it sees no other page that the user opens.
const MY_LIST = self.registration.scope;
const CACHE_NAME = "my-list";
const MAX_AGE = {{ kept_for }}; // milliseconds: no longer than the list itself

async function getCachedPage() {
  const cached = await caches.match(MY_LIST);
  if (cached && Date.now() - Date.parse(cached.headers.get("Date")) < MAX_AGE) return cached;
  await caches.delete(CACHE_NAME);
  return Response.error();
}

self.addEventListener("fetch", (event) => {
  const url = event.request.url.split("#")[0];
  // A link to the list may carry the family's filters. With `ids`, it is someone else's list.
  const isOwnList = url.split("?")[0] === MY_LIST && !new URL(url).searchParams.has("ids");
  if (url === `${MY_LIST}forget/`) {
    event.waitUntil(caches.delete(CACHE_NAME)); // immediately, even when offline
  } else if (isOwnList) {
    event.respondWith(fetch(event.request).catch(getCachedPage));
  } else if (event.request.destination === "style") {
    event.respondWith(caches.match(url).then((cached) => cached || fetch(event.request)));
  }
});
