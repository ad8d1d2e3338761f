/** The cache's record of one output, stored in a file next to it. */
export interface Index {
  /** The content hash of each input. Paths are relative to the root, or absolute if they're outside it. */
  readonly inputs: Readonly<Record<string, string>>;
  /** A hash of the inputs' file metadata. While it matches, the inputs needn't be read. */
  readonly stamp?: string | undefined;
  /** The name of the output file or folder, next to the index. */
  readonly output: string;
}

/** An output that is up to date. */
export interface Kept {
  readonly path: string;
  /** A better index to store, if only the inputs' metadata has changed, as in a copied checkout. */
  readonly renewed?: Index;
}

/** Finds the cached output, if it's still up to date. */
export declare function keptOutput(root: string, indexFile: string): Kept | undefined;

/** Returns what an index records about the files that a build read, or `undefined` if one changed after `began`. */
export declare function describeInputs(
  root: string,
  read: readonly string[],
  began: number,
): Omit<Index, 'output'> | undefined;

/** Reads an index. Returns `undefined` if the file is missing or invalid. */
export declare function readIndex(file: string): Index | undefined;

/** Returns the SHA-256 in hex. */
export declare function digest(content: string | Uint8Array): string;
