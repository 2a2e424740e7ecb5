// Mark JavaScript as enabled before the first paint, to avoid a layout shift.
document.body.className += " js-enabled" + ("noModule" in HTMLScriptElement.prototype ? " govuk-frontend-supported" : "");
