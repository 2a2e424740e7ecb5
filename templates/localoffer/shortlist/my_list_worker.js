// Shows the copy of My list that localoffer/static/localoffer/my-list.js keeps, when there is no connection. Its scope is
// the address of My list: browsers tell it of no other page that somebody opens.
const MY_LIST = self.registration.scope;
const COPY = "my-list";
const KEPT_FOR = {{ kept_for }}; // milliseconds: as long as the list itself

async function copy() {
  const kept = await caches.match(MY_LIST);
  if (kept && Date.now() - Date.parse(kept.headers.get("Date")) < KEPT_FOR) return kept;
  await caches.delete(COPY);
  return Response.error();
}

self.addEventListener("fetch", (event) => {
  const address = event.request.url.split("#")[0];
  if (address === `${MY_LIST}forget/`) {
    event.waitUntil(caches.delete(COPY)); // at once, also without a connection
  } else if (address === MY_LIST) {
    event.respondWith(fetch(event.request).catch(copy));
  } else if (event.request.destination === "style") {
    event.respondWith(caches.match(address).then((kept) => kept || fetch(event.request)));
  }
});
