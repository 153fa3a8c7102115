// The versions of a stored text: whether one continues another, and how to merge two if neither does.
//
// Times cannot tell that, because a visit may write without having read the older version. So each
// version names the writes that it comes from, as a version vector does.
window.raftbankWorkVersions = (() => {
  /** A version that lies further back than this many visits' writes is merged instead of replaced. */
  const SEEN_MAX = 16;
  /** Stands for the visits of earlier releases, which recorded at most a time. */
  const UNNAMED_VISIT = "";
  const THIS_VISIT = crypto.getRandomValues(new Uint32Array(1))[0].toString(36);

  /** The keys with an item on each line, newest first. Their readers merge the lines about one lesson. */
  const LISTS = /^raftbank-((work|lessons)(\/\w+)?|workbooks|.*-earlier)$/;
  const LISTS_OLDEST_FIRST = /^raftbank-(answers|homework)$/;
  /** The list of earlier texts for each editor's last text. See crates/ui/src/model/drafts.rs. */
  const EARLIER_KEYS = new Map([
    ["raftbank-draft", "raftbank-draft-earlier"],
    ["raftbank-change-draft", "raftbank-change-earlier"],
    ["raftbank-lab-draft", "raftbank-lab-earlier"],
  ]);

  /**
   * Keeps the last write of each visit, newest first.
   * @param {WorkWrite[]} writes
   */
  function lastOfEachVisit(writes) {
    const oldestFirst = [...writes].sort(([, one], [, other]) => one - other);
    return [...new Map(oldestFirst)].sort(([, one], [, other]) => other - one);
  }

  /** @param {WorkHistory[]} histories */
  const seenIn = (...histories) =>
    lastOfEachVisit(histories.flatMap(({ writes, seen }) => [...writes, ...seen])).slice(0, SEEN_MAX);

  /** @type {(stored: unknown) => WorkWrite[]} */
  const parseWrites = (stored) => (Array.isArray(stored) ? stored.filter((write) => Number.isFinite(write?.[1])) : []);

  /**
   * @param {WorkVersion} newer
   * @param {WorkVersion} older
   */
  function mergedText(newer, older) {
    /** @param {string[]} texts */
    const union = (...texts) => [...new Set(texts.flatMap((text) => text.split("\n")))].filter(Boolean).join("\n");
    if (LISTS.test(newer.key)) return union(newer.text, older.text);
    if (LISTS_OLDEST_FIRST.test(newer.key)) return `${union(older.text, newer.text)}\n`;
    return newer.text || older.text;
  }

  /**
   * Returns a list of earlier texts with only this draft. Its write is named after the draft's, so that
   * all tabs make the same one.
   * @param {WorkVersion} draft
   * @returns {WorkVersion[]}
   */
  function asEarlierText({ key, text, time, writes }) {
    const earlierKey = EARLIER_KEYS.get(key);
    if (!earlierKey || !text) return [];
    return [{ key: earlierKey, text: JSON.stringify(text), time, writes: [[writes[0].join(" "), time]], seen: [] }];
  }

  return {
    parse({ key, text, time, ...stored }) {
      const history = { writes: parseWrites(stored.writes), seen: parseWrites(stored.seen) };
      if (history.writes[0]?.[1] === time) return { key, text, time, ...history };
      // An earlier release has written last, and has left the history as it found it.
      return { key, text, time, writes: [[UNNAMED_VISIT, time]], seen: seenIn(history) };
    },

    next(key, text, previous) {
      // The time rises even if the clock is set back.
      const time = Math.max(Date.now(), (previous?.time ?? 0) + 1);
      return { key, text, time, writes: [[THIS_VISIT, time]], seen: previous ? seenIn(previous) : [] };
    },

    continues(version, other) {
      const times = new Map(lastOfEachVisit([...version.writes, ...version.seen]));
      return other.writes.every(([visit, time]) => (times.get(visit) ?? -Infinity) >= time);
    },

    merge(one, other) {
      const [newer, older] = one.time >= other.time ? [one, other] : [other, one];
      const text = mergedText(newer, older);
      const writes = lastOfEachVisit([...newer.writes, ...older.writes]);
      const merged = { ...newer, text, writes, seen: seenIn(newer, older) };
      return { merged, displaced: text === older.text ? [] : asEarlierText(older) };
    },
  };
})();
