/** The cache's record of one output, stored in a file next to it. */
export interface Index {
  /** The content hash of each input. Paths are relative to the root, or absolute if they're outside it. */
  readonly inputs: Readonly<Record<string, string>>;
  /** A hash of the inputs' file metadata. While it matches, the inputs needn't be read. */
  readonly stamp?: string | undefined;
  /** The name of the output file or folder, next to the index. */
  readonly output: string;
}

/** Returns the path of the cached output if it's still up to date. */
export declare function keptOutput(root: string, indexFile: string): string | undefined;

/** Writes the index for a finished output, and removes outdated outputs. */
export declare function keepOutput(
  root: string,
  indexFile: string,
  made: {
    /** The files that were read. The output may depend only on these and on the index's name. */
    readonly inputs: readonly string[];
    readonly output: string;
    /** The time before the first file was read. */
    readonly began: number;
  },
): void;

/** Reads an index. Returns `undefined` if the file is missing or invalid. */
export declare function readIndex(file: string): Index | undefined;

/** Writes a file atomically. */
export declare function replaceFile(path: string, content: string | Uint8Array): void;

/** Returns the SHA-256 in hex. */
export declare function digest(content: string | Uint8Array): string;
