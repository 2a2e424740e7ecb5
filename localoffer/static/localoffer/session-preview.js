// Refresh a session's next dates when the editor pauses.
(() => {
  const timers = new WeakMap();

  const fetchPreview = async (session) => {
    const { previewUrl, prefix } = session.dataset;
    const fields = new FormData(session.closest("form"));
    const body = new URLSearchParams({ csrfmiddlewaretoken: fields.get("csrfmiddlewaretoken") });
    for (const [name, value] of fields) {
      if (name.startsWith(prefix)) body.append(name.slice(prefix.length), value);
    }
    const response = await fetch(previewUrl, { method: "POST", body, redirect: "error" }).catch(() => null);
    return response?.ok ? response.text() : "The next dates could not be loaded.";
  };

  document.addEventListener("input", ({ target }) => {
    const session = target.closest(".session");
    if (!session) return;
    clearTimeout(timers.get(session));
    const timer = setTimeout(async () => {
      const html = await fetchPreview(session);
      if (timers.get(session) === timer) session.querySelector(".session__preview").innerHTML = html;
    }, 400);
    timers.set(session, timer);
  });
})();
