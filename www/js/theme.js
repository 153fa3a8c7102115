// The theme that the address or the visitor chose, before anything is drawn.
try {
  const theme = /[#&]theme=(light|dark)/.exec(location.hash)?.[1] ?? localStorage.getItem("raftbank-theme");
  if (theme) document.documentElement.dataset.theme = theme;
} catch {
  // A browser that keeps nothing has no choice to keep.
}
