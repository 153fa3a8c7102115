// The Web Worker that searches for a failure or counts attacks, in a second instance of the page's
// or the tools' compiled module. The module posts its progress and its result as text. Null means
// that it could not run.

/** @param {MessageEvent<{ glue: string, module: WebAssembly.Module, entry: string, request: string }>} event */
self.onmessage = async ({ data: { glue, module, entry, request } }) => {
  try {
    const page = await import(glue);
    await page.default({ module_or_path: module });
    page[entry](request);
  } catch {
    self.postMessage(null);
  }
};
