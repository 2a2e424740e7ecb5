// "Show on a map" and "Use my location". Leaflet and the tiles load only when the map is opened.
// Filters replace parts of the page, so clicks are handled on the document.

// About 1 km: a neighbourhood, not a home.
const LOCATION_DECIMALS = 2;
const STREET_ZOOM = 16;

function element(tag, className, text) {
  return Object.assign(document.createElement(tag), { className, textContent: text || "" });
}

const panel = element("div", "map no-print");
const status = element("p", "govuk-body-s map__status");
const canvas = element("div", "map__canvas");
panel.id = "map";
status.setAttribute("role", "status");
canvas.setAttribute("role", "region");
canvas.setAttribute("aria-label", "Map. Use the arrow keys to move, and Tab to go to each place.");
panel.append(status, canvas);

let leaflet, map, clusters;
let requested = null; // the URL of the markers on show, or null while the map is closed

function load(tag, properties) {
  return new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement(tag), properties, { onload, onerror }));
  });
}

function loadLeaflet(button) {
  leaflet = leaflet || Promise.all([
    load("link", { rel: "stylesheet", href: button.dataset.mapStyles }),
    load("script", { src: button.dataset.mapScript }),
  ]).catch((error) => {
    leaflet = null; // so that the next press tries again
    throw error;
  });
  return leaflet;
}

// Leaflet treats strings as HTML, so all text from listings goes in as elements.
function icon(className, size, text, label) {
  const html = element("span", "");
  const visible = element("span", "", text);
  visible.setAttribute("aria-hidden", "true");
  html.append(visible, element("span", "govuk-visually-hidden", label));
  return L.divIcon({ html, className, iconSize: [size, size], popupAnchor: [0, -size / 2] });
}

function popup(place) {
  const content = element("div", "map__popup");
  const list = element("ul", "");
  for (const listing of place.listings) {
    const item = list.appendChild(element("li", ""));
    item.append(Object.assign(element("a", "govuk-link", listing.title), { href: listing.url }));
  }
  content.append(element("strong", "", place.name), element("p", "", place.address), list);
  return content;
}

function marker(place) {
  const label = place.name || place.address || place.listings[0].title;
  const pin = L.marker([place.latitude, place.longitude], { icon: icon("map__marker", 28, "", label) });
  pin.bindPopup(() => popup(place), { maxWidth: 220, maxHeight: 220 });
  pin.on("popupopen", (event) => event.popup.getElement().querySelector("a").focus({ preventScroll: true }));
  pin.on("popupclose", () => {
    const hadFocus = document.activeElement === document.body; // the popup has already been removed
    if (hadFocus && pin.getElement()) pin.getElement().focus({ preventScroll: true });
  });
  return pin;
}

function createMap(tiles) {
  const animate = !matchMedia("(prefers-reduced-motion: reduce)").matches;
  map = L.map(canvas, { maxZoom: 18, scrollWheelZoom: false, zoomAnimation: animate, fadeAnimation: false });
  map.attributionControl.setPrefix(false);
  // The page's URL holds the search, so the tile server gets only the origin. OpenStreetMap requires that much.
  L.tileLayer(tiles.url, { attribution: tiles.attribution, referrerPolicy: "strict-origin" }).addTo(map);
  clusters = L.markerClusterGroup({
    animate,
    maxClusterRadius: 60,
    showCoverageOnHover: false,
    iconCreateFunction(cluster) {
      const count = cluster.getChildCount();
      return icon("map__cluster", 40, String(count), `${count} locations. Zoom in`);
    },
  }).addTo(map);
  // Zooming in removes the cluster, which would drop the focus.
  clusters.on("clusterkeypress", (event) => {
    if (event.originalEvent.key === "Enter") canvas.focus({ preventScroll: true });
  });
  canvas.addEventListener("keydown", (event) => {
    if (event.key === "Escape") map.closePopup();
    // Leaflet's markers are buttons that respond only to Enter.
    if (event.key === " " && event.target.matches("[role=button]")) {
      event.preventDefault();
      event.target.click();
    }
  });
}

function draw(data) {
  status.textContent = data.summary;
  canvas.hidden = !data.markers.length;
  if (canvas.hidden) return;
  if (!map) createMap(data.tiles);
  const pins = data.markers.map(marker);
  const bounds = L.latLngBounds(pins.map((pin) => pin.getLatLng()));
  clusters.clearLayers();
  map.invalidateSize().fitBounds(bounds, { padding: [30, 30], maxZoom: STREET_ZOOM, animate: false });
  clusters.addLayers(pins);
}

function setExpanded(button, isOpen) {
  button.setAttribute("aria-expanded", String(isOpen));
  button.textContent = isOpen ? "Hide map" : "Show on a map";
}

// Open the map, or bring it into line with the page. Does nothing if it is already up to date.
async function show() {
  const button = document.querySelector("[data-map]");
  if (!button) return panel.remove();
  if (button.getAttribute("aria-expanded") !== "true") setExpanded(button, true);
  if (!panel.isConnected) button.parentElement.after(panel);
  const url = button.dataset.map + location.search;
  if (url === requested) return;
  requested = url;
  canvas.hidden = !map;
  status.textContent = "Loading the map…";
  try {
    const [response] = await Promise.all([fetch(url), loadLeaflet(button)]);
    if (!response.ok) throw new Error(response.statusText);
    const data = await response.json();
    if (url === requested) draw(data);
  } catch (error) {
    if (url !== requested) return;
    canvas.hidden = true;
    status.textContent = "We could not load the map. Check your connection, then hide the map and show it again.";
  }
}

const pageChanges = new MutationObserver(show);

function toggleMap(button) {
  if (requested === null) {
    pageChanges.observe(document.querySelector("main"), { childList: true, subtree: true });
    show();
  } else {
    pageChanges.disconnect();
    requested = null;
    panel.remove();
    setExpanded(button, false);
  }
}

function useLocation(button) {
  const message = button.nextElementSibling;
  const fail = () => (message.textContent = "We could not get your location. Enter a postcode or place instead.");
  if (!navigator.geolocation) return fail();
  message.textContent = "Finding your location…";
  navigator.geolocation.getCurrentPosition(
    ({ coords }) => {
      const form = button.form;
      form.elements.near.value = [coords.latitude, coords.longitude].map((n) => n.toFixed(LOCATION_DECIMALS)).join(",");
      message.textContent = "";
      form.submit();
    },
    fail,
    { timeout: 15000, maximumAge: 300000 },
  );
}

document.addEventListener("click", ({ target }) => {
  const button = target.closest("[data-map], [data-use-location]");
  if (button) (button.dataset.map ? toggleMap : useLocation)(button);
});
