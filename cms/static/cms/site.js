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
