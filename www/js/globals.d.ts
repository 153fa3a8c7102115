// What the scripts offer to each other and to the page's WebAssembly.

interface Window {
  /** Whether another tab holds the bank. */
  raftbankIsElsewhere: Promise<boolean>;
  raftbankIndexedDb: {
    result<T>(request: IDBRequest<T>): Promise<T>;
    /** Opens a database, and creates it with its one store if necessary. */
    connect(database: string, store: string): Promise<IDBDatabase>;
  };
  raftbankJournal: {
    open(): Promise<[newest: number, firstWrittenAt: number, lastWrittenAt: number]>;
    read(after: number): Promise<[isFullCopy: boolean, ...keysAndValues: (string | null)[]][]>;
    write(number: number, since: number, keys?: string[]): Promise<unknown>;
  };
  raftbankOwnLog: {
    read(): Promise<File | undefined>;
    write(file?: File): Promise<unknown>;
  };
  raftbankLesson(name: string): Promise<string | undefined>;
}
