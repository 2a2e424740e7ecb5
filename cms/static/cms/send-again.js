// Signing in replaces the CSRF token, so use the current one. Without this, the form comes back once more.
document.getElementById("send-again").addEventListener("submit", ({ target }) => {
  const field = target.querySelector("[name=csrfmiddlewaretoken]");
  const cookie = document.cookie.match(/(?:^|; )csrftoken=(\w+)/);
  if (field && cookie) field.value = cookie[1];
});
