// The Web Worker that searches for a failure, in a second instance of the page's compiled module.
// The module posts its progress and its result as text. Null means that it could not run.

/** @param {MessageEvent<{ glue: string, module: WebAssembly.Module, request: string }>} event */
self.onmessage = async ({ data: { glue, module, request } }) => {
  try {
    const page = await import(glue);
    await page.default({ module_or_path: module });
    page.searchForFailure(request);
  } catch {
    self.postMessage(null);
  }
};
