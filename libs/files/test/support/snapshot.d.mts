/** A file, folder, link or socket. */
export interface Entry {
  /** Relative to the snapshot's folder. */
  readonly path: string;
  readonly mode: number;
  readonly ino: number;
  readonly size: number;
  readonly mtimeMs: number;
  /** The name under which the store has a file's contents, or a link's target. */
  readonly hash?: string;
}

/** All that a folder held at one moment. Each folder comes before its contents. */
export type Snapshot = readonly Entry[];

/** Takes a snapshot, and adds the files' contents to the folder `store`. */
export declare function takeSnapshot(folder: string, store: string): Snapshot;

/** Adds contents to the folder `store`, and returns their name there. */
export declare function keepContents(contents: Uint8Array, store: string): string;
