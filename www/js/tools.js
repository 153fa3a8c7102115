// Fetches the side tools' WebAssembly module when one of them is opened. See crates/ui/src/app/tool.rs.
window.raftbankTools = (() => {
  const glue = new URL("raftbank-tools.js", location.href).href;
  /** @type {Promise<object | null> | undefined} */
  let loading;
  let failedImports = 0;

  /** @param {string} name */
  async function get(name) {
    const response = await fetch(name).catch(() => {
      throw "The server cannot be reached. After one visit with a connection, the tools also work offline.";
    });
    // Many hosts answer with some other page if a file is missing, and call it a success.
    const isPage = response.headers.get("Content-Type")?.startsWith("text/html");
    if (response.ok && !isPage) return response;
    if (response.ok || response.status === 404) return undefined;
    throw `The server answered with error ${response.status}.`;
  }

  /** Returns if the missing module is being built, and throws the reason otherwise. */
  async function explainAbsence() {
    // A server that is still building the module writes this file. The offline worker answers for it too.
    const status = await (await get("raftbank-tools.status"))?.text();
    if (status === "building") return;
    throw status ?? "The server does not have it for this version of the page. Load the page again.";
  }

  async function start() {
    const module = await get("raftbank-tools_bg.wasm");
    if (!module) return explainAbsence().then(() => null);
    // A browser remembers a failed import by its address.
    const tools = await import(failedImports ? `${glue}?retry=${failedImports}` : glue).catch((error) => {
      failedImports += 1;
      throw error;
    });
    await tools.default({ module_or_path: module });
    // The offline worker may not have been running when the files were fetched.
    dispatchEvent(new Event("raftbank-tools-loaded"));
    return tools;
  }

  return {
    glue,
    async load() {
      try {
        const tools = await (loading ??= start());
        if (!tools) loading = undefined;
        return tools;
      } catch (reason) {
        loading = undefined;
        throw typeof reason === "string" ? reason : `It did not start (${reason}). Its download may be incomplete or damaged.`;
      }
    },
  };
})();
