// Add a blank session to the answer.
document.getElementById("add-session").addEventListener("click", () => {
  const template = document.getElementById("blank-session");
  const total = document.getElementById("id_sessions-TOTAL_FORMS");
  template.insertAdjacentHTML("beforebegin", template.innerHTML.replaceAll("__prefix__", total.value));
  total.value = Number(total.value) + 1;
  template.previousElementSibling.querySelector("input").focus();
});
