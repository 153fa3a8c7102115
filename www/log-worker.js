// The Web Worker that reads logs: see tools/log-worker. It runs a second instance of the tools' module.
//
// It takes one request and posts numbers from 0 to 1 as it goes, then the reply's parts or a sentence
// that says what went wrong. The page ends it, which is the only way to free its memory.

const PIECE_BYTES = 1 << 20;
const PROGRESS_INTERVAL_MS = 150;
// The shares of the time that reading and parsing take. Judging takes the rest.
const READING = 0.2;
const PARSING = 0.6;

self.onmessage = async ({ data: { glue, module, files, wording } }) => {
  let failure = "The log reader could not be loaded. Check the connection, and load the newest version of this page.";
  try {
    const tools = await import(glue);
    await tools.default({ module_or_path: module });
    const job = new tools.Job(wording);
    const total = files.reduce((sum, file) => sum + file.size, 0);
    let [before, posted] = [0, performance.now()];
    /** @param {number} progress */
    const report = (progress) => {
      if (performance.now() - posted <= PROGRESS_INTERVAL_MS) return;
      posted = performance.now();
      self.postMessage(progress);
    };
    for (const file of files) {
      job.beginFile(file.name);
      for (let from = 0; from < file.size; from += PIECE_BYTES) {
        failure = `The browser could not read ${file.name}. If it is a folder, choose its files.`;
        const piece = new Uint8Array(await file.slice(from, from + PIECE_BYTES).arrayBuffer());
        failure = "The log reader stopped, perhaps for lack of memory. Try a shorter log.";
        if (!job.push(piece)) break;
        report((READING * (before + from + piece.length)) / total);
      }
      before += file.size;
    }
    for (let parsed = job.advance(); parsed !== undefined; parsed = job.advance()) {
      report(READING + PARSING * parsed);
    }
    // The page asks for each part after the first. With a queue of them, it would draw nothing.
    const parts = job.finish();
    for (let part = parts.take(); part; ) {
      const asked = new Promise((resolve) => (self.onmessage = resolve));
      self.postMessage(part, [part.buffer]);
      part = parts.take();
      await asked;
    }
  } catch {
    self.postMessage(failure);
  }
};
