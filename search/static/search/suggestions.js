// Search suggestions, following the WAI-ARIA 1.2 combobox pattern. Without this script the input is an ordinary
// form field. Nothing typed leaves the site or is stored.
const DEBOUNCE_MS = 120; // milliseconds after the last key
const MIN_LENGTH = 2;

function enhance(input) {
  const list = document.createElement("ul");
  list.id = `${input.id}-suggestions`;
  list.className = "suggestions";
  list.hidden = true;
  list.setAttribute("role", "listbox");
  list.setAttribute("aria-label", "Suggestions");
  const status = document.createElement("div");
  status.className = "govuk-visually-hidden";
  status.setAttribute("role", "status");
  const frame = document.createElement("div");
  frame.className = "suggestions-frame";
  input.before(frame);
  frame.append(input, list, status);

  for (const [name, value] of Object.entries({
    role: "combobox",
    autocomplete: "off",
    autocapitalize: "none",
    "aria-autocomplete": "list",
    "aria-controls": list.id,
    "aria-expanded": "false",
  })) {
    input.setAttribute(name, value);
  }

  let query = input.value;
  let selectedIndex = -1;
  let timer = 0;
  let controller = new AbortController();

  function close() {
    list.hidden = true;
    list.replaceChildren();
    selectedIndex = -1;
    input.setAttribute("aria-expanded", "false");
    input.removeAttribute("aria-activedescendant");
    status.textContent = "";
  }

  function selectOption(position) {
    const options = [...list.children];
    options[selectedIndex]?.setAttribute("aria-selected", "false");
    selectedIndex = position;
    const option = options[selectedIndex];
    if (option) {
      option.setAttribute("aria-selected", "true");
      option.scrollIntoView({ block: "nearest" });
      input.setAttribute("aria-activedescendant", option.id);
      input.value = option.dataset.text;
    } else {
      input.removeAttribute("aria-activedescendant");
      input.value = query;
    }
  }

  function submitOption(option) {
    input.value = option.dataset.text;
    close();
    input.form.requestSubmit();
  }

  function show(suggestions) {
    if (!suggestions.length) {
      close();
      return;
    }
    list.replaceChildren(
      ...suggestions.map(({ text }, index) => {
        const option = document.createElement("li");
        option.id = `${list.id}-${index}`;
        option.className = "suggestions__option";
        option.dataset.text = text;
        option.setAttribute("role", "option");
        option.setAttribute("aria-selected", "false");
        option.textContent = text;
        return option;
      }),
    );
    selectedIndex = -1;
    input.removeAttribute("aria-activedescendant");
    list.hidden = false;
    input.setAttribute("aria-expanded", "true");
    status.textContent = `${suggestions.length} suggestion${suggestions.length === 1 ? "" : "s"}. Use up and down arrows to choose one.`;
  }

  async function fetchSuggestions() {
    controller.abort();
    controller = new AbortController();
    try {
      const url = `${input.dataset.suggestions}?${new URLSearchParams({ q: query })}`;
      const response = await fetch(url, { signal: controller.signal, headers: { Accept: "application/json" } });
      const { suggestions } = await response.json();
      if (document.activeElement === input) {
        show(suggestions);
      }
    } catch {
      close(); // search still works without suggestions
    }
  }

  input.addEventListener("input", () => {
    query = input.value;
    clearTimeout(timer);
    if (query.trim().length < MIN_LENGTH) {
      controller.abort();
      close();
    } else {
      timer = setTimeout(fetchSuggestions, DEBOUNCE_MS);
    }
  });
  input.addEventListener("keydown", (event) => {
    const last = list.children.length - 1;
    if (event.key === "Escape" && !list.hidden) {
      event.preventDefault();
      input.value = query;
      close();
    } else if (event.key === "ArrowDown" && last >= 0) {
      event.preventDefault();
      selectOption(selectedIndex === last ? -1 : selectedIndex + 1);
    } else if (event.key === "ArrowDown" && query.trim().length >= MIN_LENGTH) {
      fetchSuggestions();
    } else if (event.key === "ArrowUp" && last >= 0) {
      event.preventDefault();
      selectOption(selectedIndex === -1 ? last : selectedIndex - 1);
    } else if (event.key === "Enter" && selectedIndex >= 0) {
      event.preventDefault();
      submitOption(list.children[selectedIndex]);
    }
  });
  // Keep focus on the input, or blur would close the list before the click event.
  list.addEventListener("mousedown", (event) => event.preventDefault());
  list.addEventListener("click", (event) => {
    const option = event.target.closest("[role=option]");
    if (option) {
      submitOption(option);
    }
  });
  input.addEventListener("blur", () => {
    clearTimeout(timer);
    controller.abort();
    close();
  });
  input.form.addEventListener("submit", close);
}

document.querySelectorAll("input[data-suggestions]").forEach(enhance);
