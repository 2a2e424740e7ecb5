// Builds cms/static/cms/ and the map's libraries: `npm ci && npm run build`, or `make assets`.
// The output is committed, so that running the site needs no Node.
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import * as sass from "sass";

const here = dirname(fileURLToPath(import.meta.url));
const out = join(here, "..", "cms", "static", "cms");
const govuk = join(here, "node_modules", "govuk-frontend");

mkdirSync(out, { recursive: true });

for (const name of ["site", "admin-map"]) {
  const { css } = sass.compile(join(here, "scss", `${name}.scss`), {
    loadPaths: [join(here, "node_modules")],
    style: "compressed",
    charset: false, // a byte order mark after our licence comment would break the first rule
    quietDeps: true,
  });
  if (css.includes("@font-face") || css.includes("GDS Transport") || css.includes("crest")) {
    throw new Error("The stylesheet contains a font or crest that only GOV.UK may use.");
  }
  writeFileSync(
    join(out, `${name}.css`),
    '@charset "UTF-8";\n/*! Contains govuk-frontend, (c) Crown copyright, MIT licence: see LICENCE-govuk-frontend.txt */\n' + css + "\n",
  );
}

// The source map is not shipped, so remove its URL.
const script = readFileSync(join(govuk, "dist", "govuk", "govuk-frontend.min.js"), "utf8");
writeFileSync(
  join(out, "govuk-frontend.min.js"),
  "/*! govuk-frontend, (c) Crown copyright, MIT licence: see LICENCE-govuk-frontend.txt */\n" +
    script.replace(/\n?\/\/# sourceMappingURL=.*\s*$/, "\n"),
);
copyFileSync(join(here, "..", "licenses", "govuk-frontend.txt"), join(out, "LICENCE-govuk-frontend.txt"));

// Leaflet and its clustering plugin, as one script and one stylesheet. Django's static files storage fails on a URL
// that it cannot find, so remove those of the source maps and of the default icons, which the map does not use.
const leaflet = join(here, "..", "localoffer", "static", "localoffer", "leaflet");
const bundle = (...files) =>
  "/*! Leaflet (BSD 2-Clause) and Leaflet.markercluster (MIT): see the LICENCE files in this folder */\n" +
  files
    .map((file) => readFileSync(join(here, "node_modules", file), "utf8"))
    .join("\n")
    .replace(/\r/g, "")
    .replace(/^\/\/# sourceMappingURL=.*$/gm, "")
    .replace(/^\s*(background-image|behavior): url\(.*\n/gm, "");
mkdirSync(leaflet, { recursive: true });
writeFileSync(
  join(leaflet, "leaflet.js"),
  bundle("leaflet/dist/leaflet.js", "leaflet.markercluster/dist/leaflet.markercluster.js"),
);
writeFileSync(
  join(leaflet, "leaflet.css"),
  bundle("leaflet/dist/leaflet.css", "leaflet.markercluster/dist/MarkerCluster.css"),
);
for (const name of ["leaflet.txt", "leaflet-markercluster.txt"]) {
  copyFileSync(join(here, "..", "licenses", name), join(leaflet, `LICENCE-${name}`));
}
