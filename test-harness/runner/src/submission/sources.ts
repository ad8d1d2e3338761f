import { MessageError, msg, type Text } from '@lockstep/sentences';
import { isOtherSource, LANGUAGE_FILES } from '../language-files.ts';
import { isOwnTest } from '@lockstep/simulator/suite';
import { visibleText } from '@lockstep/simulator/trace';
import { decodeLossy } from './decode-text.ts';
import type { OtherFile, OtherFilter } from './other-files.ts';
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

/** Limits on what is read from a submission. They're about a thousand times an ordinary submission's size. */
export const INGEST_LIMITS = {
  /** The nesting depth of folders. */
  depth: 12,
  /** The length of a file or folder name. */
  nameCharacters: 255,
  /** The length of a whole path. */
  pathCharacters: 1000,
  /** The number of entries of any kind. */
  entries: 20_000,
  /** The number of source files. */
  files: 2000,
  /** The size of one source file. */
  fileBytes: 1 << 20,
  /** The total size of all source files. */
  totalBytes: 16 << 20,
  /** The size of an archive. */
  archiveBytes: 128 << 20,
  /** The unpacked size of a compressed tar. Ignored files count, since they must be unpacked too. */
  unpackedBytes: 256 << 20,
} as const;

/** A submission's source files in memory. They're read once, so later changes on disk have no effect. */
export interface Sources {
  /** The name of the folder or archive, for reports. */
  readonly name: string;
  /** Absolute path of the folder or archive. */
  readonly root: string;
  /**
   * Contents by path. Paths use `/` and Unicode NFC. If all files are in one top-level folder, its name is removed.
   */
  readonly files: ReadonlyMap<string, string>;
  /** Files that exist but weren't read, each with the reason. It's reported only if the file is imported. */
  readonly unread: ReadonlyMap<string, string>;
  /** Nested archives, which aren't unpacked. They're reported only if there are no sources. */
  readonly archives?: readonly string[];
  /** Paths of the files that aren't sources, such as `raft.rar`. */
  readonly ignored?: readonly string[];
  /** In Go, all files that aren't sources, by path. Only those that the code may read have their contents. */
  readonly others?: ReadonlyMap<string, OtherFile>;
  /** The files came without folders, and were sorted into those of their packages. */
  readonly wasFlat?: boolean;
  /** The libraries among the files, which can be imported by name. */
  readonly libraries?: Libraries;
}

/** Matches the file extensions of archives. A second copy of a file may be called `lab.tar (1).gz`. */
export const ARCHIVE_NAME = /\.(zip|tgz|tar(?:[-_ ]?\(?\d+\)?)?\.gz|tar)$/i;

/** Describes the libraries among the sources. */
interface Libraries {
  /** The entry file of each library, by import name. */
  readonly entries: ReadonlyMap<string, string>;
  /** The real folder for each path prefix. */
  readonly roots: ReadonlyMap<string, string>;
}

/** The reason why a submission is rejected. */
export class Refusal extends MessageError {
  override readonly name = 'Refusal';
  readonly code: BuildFailureCode;

  constructor(code: BuildFailureCode, text: Text) {
    super(text);
    this.code = code;
  }
}

const SOURCE = /\.(ts|mts|json)$/i;
/** Asks for a student's own tests too. */
export const SOURCE_OR_TEST = new RegExp(SOURCE);
/** The editor's settings for a student's own tests. */
const TESTS_SETTINGS = /(^|\/)tests\/tsconfig\.json$/;
/** The files that are read instead, if a submission is in Go. */
export const GO_SOURCE = LANGUAGE_FILES.wanted;
/** Folders that package managers and archive tools leave behind. They're neither read nor counted. */
const IGNORED = new Set(['node_modules', '__MACOSX']);

/** Reports whether a file or folder should be skipped entirely. */
export function isIgnored(name: string): boolean {
  return name.startsWith('.') || IGNORED.has(name);
}

const LINK = "is a link, and links aren't followed; hand in the file itself";

/** Collects a submission's source files from a folder or an archive, and enforces {@link INGEST_LIMITS}. */
export class SourceCollector {
  readonly #files = new Map<string, string>();
  readonly #unread = new Map<string, string>();
  readonly #links = new Set<string>();
  readonly #ignored: string[] = [];
  readonly #others = new Map<string, OtherFile>();
  readonly #wantsOther: OtherFilter | undefined;
  #otherBytes = 0;
  /** The paths before Unicode normalization. */
  readonly #spellings = new Set<string>();
  readonly #entriesBelow = new Map<string, number>();
  readonly #what: string;
  readonly #wanted: RegExp;
  #entries = 0;
  #bytes = 0;

  /** @param what "folder" or "archive", for messages. */
  constructor(what: string, wanted: RegExp = SOURCE, wantsOther?: OtherFilter) {
    this.#wantsOther = wantsOther;
    this.#wanted = wanted;
    this.#what = what;
  }

  /** Counts one more entry of any kind. */
  countEntry(path: string): void {
    const parts = path.split('/');
    for (let depth = 1; depth < Math.min(parts.length, INGEST_LIMITS.depth); depth++) {
      const folder = parts.slice(0, depth).join('/');
      this.#entriesBelow.set(folder, (this.#entriesBelow.get(folder) ?? 0) + 1);
    }
    if (++this.#entries <= INGEST_LIMITS.entries) return;
    // A folder is counted before those inside it, so the last one is the deepest.
    const [crowded] = [...this.#entriesBelow].findLast(([, count]) => count > this.#entries / 2) ?? [];
    const [what, { entries }] = [this.#what, INGEST_LIMITS];
    throw new Refusal(
      'refused-file',
      crowded === undefined
        ? msg`The ${what} holds more than ${entries} files.`
        : msg`The ${what} holds more than ${entries} files. Most are in ${show(crowded)}.`,
    );
  }

  /** Reports whether the path names a source file. A student's own tests aren't sources. */
  wants(path: string): boolean {
    if (isOwnTest(path)) return this.#wanted === SOURCE_OR_TEST;
    return this.#wanted.test(path) && !TESTS_SETTINGS.test(path);
  }

  /** A repository in Go has packages that no lab uses. A link among its files matters only if it's compiled. */
  refusesLink(path: string): boolean {
    return this.#wanted !== GO_SOURCE && this.wants(path);
  }

  /** Records a file that isn't a source. Returns true if the caller should try to read it, for {@link take}. */
  ignore(path: string, size: number): boolean {
    this.#ignored.push(path);
    this.#others.set(path.normalize('NFC'), { size });
    // The filter's own limit doesn't count the files outside the solution's folder.
    return this.#wantsOther?.(path, size) === true && (this.#otherBytes += size) <= INGEST_LIMITS.totalBytes;
  }

  /** Records the name of a file or folder that is skipped entirely. */
  skip(path: string): void {
    if (this.#others.size < INGEST_LIMITS.entries) this.#others.set(path.normalize('NFC'), {});
  }

  /** Refuses a path if it, or a name in it, is too long. */
  checkLength(path: string): void {
    const { nameCharacters, pathCharacters } = INGEST_LIMITS;
    const isNameLong = path.split('/').some((name) => name.length > nameCharacters);
    if (path.length <= pathCharacters && !isNameLong) return;
    throw new Refusal(
      'refused-file',
      isNameLong
        ? msg`${show(path)} has a name of more than ${nameCharacters} characters; shorten it.`
        : msg`${show(path)} has a path of more than ${pathCharacters} characters; shorten it.`,
    );
  }

  checkDepth(folder: string, depth: number): void {
    if (depth <= INGEST_LIMITS.depth) return;
    throw new Refusal(
      'refused-file',
      msg`${show(folder)} is nested more than ${INGEST_LIMITS.depth} folders deep.`,
    );
  }

  /**
   * Reserves room for a source file. Returns false if the file is too large to read.
   *
   * @throws {@link Refusal} if there are too many files, or the name is a duplicate.
   */
  open(path: string, size: number): boolean {
    const key = path.normalize('NFC');
    if (this.#files.has(key) || this.#unread.has(key)) {
      throw new Refusal(
        'refused-file',
        this.#spellings.has(path)
          ? msg`Two files are both called ${show(key)}.`
          : msg`Two files are both called ${show(key)}, in different Unicode forms.`,
      );
    }
    if (this.#files.size + this.#unread.size >= INGEST_LIMITS.files) {
      throw new Refusal(
        'refused-file',
        msg`The ${this.#what} holds more than ${INGEST_LIMITS.files} source files.`,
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
        msg`The source files are larger than ${describeBytes(INGEST_LIMITS.totalBytes)}.`,
      );
    }
    return true;
  }

  /**
   * Adds a file that `open` or `ignore` accepted. An invalid byte becomes U+FFFD, which is harmless in a comment or
   * a string, and a syntax error anywhere else.
   */
  take(path: string, bytes: Uint8Array): void {
    const isOther = !this.wants(path) && this.#others.has(path.normalize('NFC'));
    if (isOther) return void this.#others.set(path.normalize('NFC'), { size: bytes.length, bytes });
    this.#spellings.add(path);
    const text = decodeLossy(bytes);
    // In UTF-16 without a byte order mark, the compiler would only complain about an invisible character.
    if (text.slice(0, 2).includes('\0')) return this.leave(path, "isn't UTF-8 text; save the file as UTF-8");
    // Go's compiler refuses a NUL even in a comment.
    this.#files.set(path.normalize('NFC'), isOtherSource(path) ? text.replaceAll('\0', '\ufffd') : text);
  }

  /** Records a source file that wasn't read, with the reason. */
  leave(path: string, reason: string): void {
    this.#spellings.add(path);
    this.#unread.set(path.normalize('NFC'), reason);
  }

  /** Records a link, which is never followed. Most links are unrelated to the code, such as a `README`. */
  leaveLink(path: string): void {
    this.#links.add(path.normalize('NFC'));
    this.skip(path);
  }

  /**
   * Returns the collected sources, without the top-level folder if there is only one.
   *
   * @throws {@link Refusal} if a file lies below a link. Unpacking such an archive would write outside its folder.
   */
  finish(name: string, root: string): Sources {
    const paths = [...this.#files.keys(), ...this.#unread.keys()];
    const entered = this.#links.values().find((link) => paths.some((path) => path.startsWith(`${link}/`)));
    if (entered !== undefined) {
      throw new Refusal('refused-file', msg`${show(entered)} is a link; hand in the folder itself.`);
    }
    const prefix = this.#wrapping();
    const unwrap = <T>(files: ReadonlyMap<string, T>): Map<string, T> => {
      const inside = [...files].filter(([path]) => path.startsWith(prefix));
      return new Map(inside.sort(byPath).map(([path, file]) => [path.slice(prefix.length), file]));
    };
    const links = [...this.#links].filter((path) => path.startsWith(prefix));
    const unread = new Map([...this.#unread, ...links.map((path) => [path, LINK] as const)]);
    const archives = this.#ignored.filter((path) => ARCHIVE_NAME.test(path));
    const ignored = this.#ignored.map((path) => (path.startsWith(prefix) ? path.slice(prefix.length) : path));
    const others = this.#wanted === GO_SOURCE && { others: unwrap(this.#others) };
    return { name, root, files: unwrap(this.#files), unread: unwrap(unread), archives, ignored, ...others };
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

function byPath([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Formats a size, such as `1 MiB`. */
export function describeBytes(bytes: number): string {
  return bytes >= 1 << 20 ? `${bytes >> 20} MiB` : `${bytes} bytes`;
}

/** Quotes a path for a terminal, with control characters escaped and its length limited. */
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

/** Returns the SHA-256 of the names and contents in hex. The files' order and location don't matter. */
export function digestSources(files: Iterable<readonly [path: string, content: string]>): string {
  const hash = createHash('sha256');
  const sorted = [...files].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
  for (const [path, content] of sorted) {
    // The lengths come first, so that different sets of files never give the same bytes.
    hash.update(`${Buffer.byteLength(path)} ${Buffer.byteLength(content)} ${path} ${content}`);
  }
  return hash.digest('hex');
}

/** The name of a submission's compiler settings file. */
export const SETTINGS = 'tsconfig.json';

/** Matches the setting outside comments. The file from `tsc --init` has it commented out. */
const WANTED = /^[^/\n]*"experimentalDecorators"\s*:\s*true/m;

/**
 * Reports whether a submission turns on TypeScript's experimental decorators. They get different arguments than
 * standard decorators, so the same code behaves differently.
 */
export function hasOldDecorators(files: ReadonlyMap<string, string>): boolean {
  return WANTED.test(files.get(SETTINGS) ?? '');
}
