// Says that the browser has refused a write or a deletion. IndexedDB can do so many seconds later, when
// the editor or the panel that asked is gone, so the alert lies above the whole page.
window.raftbankStorageAlert = (headline, advice) => {
  /** @type {(tag: string, ...children: (Node | string)[]) => HTMLElement} */
  const element = (tag, ...children) => {
    const created = document.createElement(tag);
    created.append(...children);
    return created;
  };
  const close = element("button", "Close");
  const alert = element("div", element("p", element("strong", headline), element("span", advice)), close);
  alert.className = "storage-alert";
  alert.setAttribute("role", "alert");
  close.addEventListener("click", () => alert.remove());
  document.querySelector(".storage-alert")?.remove();
  document.body.prepend(alert);
  return alert;
};
