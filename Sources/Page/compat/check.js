// deno-lint-ignore-file no-var
// Tells a browser that is too old for the pages so. It is no module and has no newer syntax, so that any browser runs it.
(function () {
  // Since Safari 15.4 and Chrome 100.
  if (self.HTMLDialogElement && self.AbortSignal && "throwIfAborted" in AbortSignal.prototype && "findLast" in []) {
    return;
  }
  var message = document.createElement("p");
  message.className = "warning";
  message.setAttribute("role", "alert");
  message.textContent =
    (/^hi/.test(navigator.language)
      ? "यह ब्राउज़र बहुत पुराना है। इसे अपडेट करें, या दूसरा फ़ोन लें। कम से कम: "
      : "This browser is too old. Update it, or use another phone. You need at least: ") +
    "Safari 15.4, Chrome 100, Firefox 115.";
  document.body.insertBefore(message, document.body.firstChild);
})();
