import { visibleText } from '@lockstep/simulator/trace';
import { decodeCode, decodeText } from './decode-text.ts';
import { createHash } from 'node:crypto';

/** Why a submission could not be bundled. */
export type BuildFailureCode =
  | 'no-folder'
  | 'no-entry'
  | 'refused-file'
  | 'syntax'
  | 'refused-import'
  | 'build-crashed'
  | 'build-timeout'
  | 'bad-patch';

/**
 * Bounds on what is read from a submission. A thousandfold of an honest one, so that only abuse meets them.
 */
export const INGEST_LIMITS = {
  /** Folders within folders. */
  depth: 12,
  /** Characters of the name of a file or folder. */
  nameCharacters: 255,
  /** Characters of a whole path. */
  pathCharacters: 1000,
  /** Names seen, of whatever kind. */
  entries: 20_000,
  /** Source files read. */
  files: 2000,
  /** Bytes of one source file. */
  fileBytes: 1 << 20,
  /** Bytes of all source files together. */
  totalBytes: 16 << 20,
  /** Bytes of an archive as it was handed in. */
  archiveBytes: 128 << 20,
  /** Bytes that a compressed tar may unpack to: what is ignored in it must be unpacked all the same. */
  unpackedBytes: 256 << 20,
} as const;

/**
 * The source files of a submission, held in memory: read once, so that a later change on the disk changes nothing.
 */
export interface Sources {
  /** The folder's or archive's own name, for reports. */
  readonly name: string;
  /** Absolute path of the folder or archive. */
  readonly root: string;
  /** Contents by path, with `/` and in Unicode's composed form. A single folder around everything is left out. */
  readonly files: ReadonlyMap<string, string>;
  /** Files that are there but were not read, with the reason: said only when one of them is imported. */
  readonly unread: ReadonlyMap<string, string>;
  /** Archives within, which are not unpacked: said only when there is no source. */
  readonly archives?: readonly string[];
  /** Paths of the files that aren't sources, such as `raft.rar`. */
  readonly ignored?: readonly string[];
  /** Of the files that come from elsewhere: libraries that may be imported by name. */
  readonly libraries?: Libraries;
}

/** Names that archives go by. */
export const ARCHIVE_NAME = /\.(zip|tgz|tar\.gz|tar)$/i;

/** Libraries among the sources. */
interface Libraries {
  /** The path of the file that each name leads to. */
  readonly entries: ReadonlyMap<string, string>;
  /** The folders of the files whose paths begin with a prefix. */
  readonly roots: ReadonlyMap<string, string>;
}

/** Why a submission is not taken. */
export class Refusal extends Error {
  override readonly name = 'Refusal';
  readonly code: BuildFailureCode;

  constructor(code: BuildFailureCode, message: string) {
    super(message);
    this.code = code;
  }
}

const SOURCE = /\.(ts|mts|json)$/i;
/** Left there by package managers, archives and editors; never followed, never counted. */
const IGNORED = new Set(['node_modules', '__MACOSX']);

/** True for a name that is not looked at, nor below it. */
export function isIgnored(name: string): boolean {
  return name.startsWith('.') || IGNORED.has(name);
}

const LINK = 'is a link, which is not followed; hand in what it leads to';

/** Collects a submission's source files within {@link INGEST_LIMITS}, wherever they come from. */
export class SourceCollector {
  readonly #files = new Map<string, string>();
  readonly #unread = new Map<string, string>();
  readonly #links = new Set<string>();
  readonly #ignored: string[] = [];
  /** Paths as they were spelled. */
  readonly #spellings = new Set<string>();
  readonly #what: string;
  #entries = 0;
  #bytes = 0;

  /** @param what "folder" or "archive", for sentences. */
  constructor(what: string) {
    this.#what = what;
  }

  /** Counts one more name of whatever kind. */
  countEntry(): void {
    if (++this.#entries > INGEST_LIMITS.entries) {
      throw new Refusal('refused-file', `The ${this.#what} holds more than ${INGEST_LIMITS.entries} files.`);
    }
  }

  /** True if the file at this path would be read, if it is small enough. */
  wants(path: string): boolean {
    return SOURCE.test(path);
  }

  /** A file that is not read. */
  ignore(path: string): void {
    this.#ignored.push(path);
  }

  /** Refuses a path that is too long, or that has a name in it that is. */
  checkLength(path: string): void {
    const { nameCharacters, pathCharacters } = INGEST_LIMITS;
    const isNameLong = path.split('/').some((name) => name.length > nameCharacters);
    if (path.length <= pathCharacters && !isNameLong) return;
    const what = isNameLong
      ? `a name of more than ${nameCharacters}`
      : `a path of more than ${pathCharacters}`;
    throw new Refusal('refused-file', `${show(path)} has ${what} characters; shorten it.`);
  }

  checkDepth(folder: string, depth: number): void {
    if (depth <= INGEST_LIMITS.depth) return;
    throw new Refusal(
      'refused-file',
      `${show(folder)} is nested more than ${INGEST_LIMITS.depth} folders deep.`,
    );
  }

  /**
   * Makes room for a source file of this size; false when it is too large to be read.
   *
   * @throws {@link Refusal} when there are too many of them, or one of this name already.
   */
  open(path: string, size: number): boolean {
    const key = path.normalize('NFC');
    if (this.#files.has(key) || this.#unread.has(key)) {
      const how = this.#spellings.has(path) ? '' : ', in different Unicode forms';
      throw new Refusal('refused-file', `Two files are both called ${show(key)}${how}.`);
    }
    if (this.#files.size + this.#unread.size >= INGEST_LIMITS.files) {
      throw new Refusal(
        'refused-file',
        `The ${this.#what} holds more than ${INGEST_LIMITS.files} source files.`,
      );
    }
    if (size > INGEST_LIMITS.fileBytes) {
      this.leave(path, `is larger than ${describeBytes(INGEST_LIMITS.fileBytes)}`);
      return false;
    }
    this.#bytes += size;
    if (this.#bytes > INGEST_LIMITS.totalBytes) {
      throw new Refusal(
        'refused-file',
        `The source files are larger than ${describeBytes(INGEST_LIMITS.totalBytes)}.`,
      );
    }
    return true;
  }

  /** Takes the contents of a file for which there was room. */
  take(path: string, bytes: Uint8Array): void {
    this.#spellings.add(path);
    const decoded = /\.json$/i.test(path) ? decodeText(bytes) : decodeCode(bytes);
    if (decoded.ok) this.#files.set(path.normalize('NFC'), decoded.text);
    else this.leave(path, `${decoded.reason} (line ${decoded.line})`);
  }

  /** Notes a file that is there but is not read. */
  leave(path: string, reason: string): void {
    this.#spellings.add(path);
    this.#unread.set(path.normalize('NFC'), reason);
  }

  /** Notes a link, which is never followed. Most have nothing to do with the work: `CLAUDE.md`, `README`. */
  leaveLink(path: string): void {
    this.#links.add(path.normalize('NFC'));
  }

  /**
   * The collected sources, without a single folder around everything.
   *
   * @throws {@link Refusal} for files in a link, which no folder has: unpacked, such an archive writes elsewhere.
   */
  finish(name: string, root: string): Sources {
    const paths = [...this.#files.keys(), ...this.#unread.keys()];
    const entered = [...this.#links].find((link) => paths.some((path) => path.startsWith(`${link}/`)));
    if (entered !== undefined) {
      throw new Refusal('refused-file', `${show(entered)} is a link; hand in the folder itself.`);
    }
    const prefix = this.#wrapping();
    const unwrap = (files: ReadonlyMap<string, string>): Map<string, string> => {
      return new Map([...files].sort(byPath).map(([path, text]) => [path.slice(prefix.length), text]));
    };
    const links = [...this.#links].filter((path) => path.startsWith(prefix));
    const unread = new Map([...this.#unread, ...links.map((path) => [path, LINK] as const)]);
    const archives = this.#ignored.filter((path) => ARCHIVE_NAME.test(path));
    const ignored = this.#ignored.map((path) => (path.startsWith(prefix) ? path.slice(prefix.length) : path));
    return { name, root, files: unwrap(this.#files), unread: unwrap(unread), archives, ignored };
  }

  #wrapping(): string {
    const paths = [...this.#files.keys(), ...this.#unread.keys()];
    const [first = ''] = paths;
    let prefix = '';
    for (let end = first.indexOf('/'); end !== -1; end = first.indexOf('/', end + 1)) {
      const longer = first.slice(0, end + 1);
      if (!paths.every((path) => path.startsWith(longer))) break;
      prefix = longer;
    }
    return prefix;
  }
}

function byPath([a]: readonly [string, string], [b]: readonly [string, string]): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** A size as people say it: `1 MiB`. */
export function describeBytes(bytes: number): string {
  return bytes >= 1 << 20 ? `${bytes >> 20} MiB` : `${bytes} bytes`;
}

/** A path as it may be shown on a terminal: its control characters escaped, its length bounded. */
export function show(path: string): string {
  const quoted = JSON.stringify(path.length > 200 ? `${path.slice(0, 200)}…` : path);
  let shown = '';
  for (const char of quoted) shown += visibleText(char) === char ? char : escaped(char);
  return shown;
}

function escaped(char: string): string {
  const code = (char.codePointAt(0) ?? 0).toString(16);
  return code.length > 4 ? `\\u{${code}}` : `\\u${code.padStart(4, '0')}`;
}

/** SHA-256 over names and contents, in hex: independent of the order, and of where the files lie. */
export function digestSources(files: Iterable<readonly [path: string, content: string]>): string {
  const hash = createHash('sha256');
  const sorted = [...files].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
  for (const [path, content] of sorted) {
    // Lengths first, so that no two different sets of files give the same bytes.
    hash.update(`${Buffer.byteLength(path)} ${Buffer.byteLength(content)} ${path} ${content}`);
  }
  return hash.digest('hex');
}

/** The compiler's settings in a submission's folder. */
export const SETTINGS = 'tsconfig.json';

/** On a line of its own, and in no comment: new settings files have it as one. */
const WANTED = /^[^/\n]*"experimentalDecorators"\s*:\s*true/m;

/**
 * True if a submission's settings ask for TypeScript's first kind of decorators. They are called with other arguments
 * than the language's own, so the same code does something else.
 */
export function hasOldDecorators(files: ReadonlyMap<string, string>): boolean {
  return WANTED.test(files.get(SETTINGS) ?? '');
}
