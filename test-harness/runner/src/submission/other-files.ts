/*
 * `go test` runs in a package's folder, so code can read the files beside it. That folder also has debug logs, binaries
 * and private notes. So we read a file only if the code has its name in a string.
 */
import { posix } from 'node:path';
import { LANGUAGE_FILES } from '../language-files.ts';
import type { Sources } from './sources.ts';

/** A file of a submission in Go that isn't a source. */
export interface OtherFile {
  /** Missing for a link, and for a hidden file or folder. Those are never read. */
  readonly size?: number;
  readonly bytes?: Uint8Array;
}

/** Decides whether to read such a file. */
export type OtherFilter = (path: string, size: number) => boolean;

/** The limits for one such file, and for all of them. The smallest files come first. */
export const OTHER_LIMITS = { fileBytes: 1 << 20, totalBytes: 4 << 20 } as const;

const COMMENT_OR_LITERAL = /\/\/.*|\/\*[^]*?(?:\*\/|$)|'(?:\\.|[^'\\\n])*'?|"(?:\\.|[^"\\\n])*"?|`[^`]*`?/g;
const IMPORTS = /^import\s*(?:\([^)]*\)?|.*)/gm;
/** Code that only writes its logs has none of these. Another module may read a file for it. */
const READS = new RegExp(
  String.raw`\.(?:Open|OpenRoot|Read(?:File|Dir)|L?[sS]tat|Glob|Walk(?:Dir)?|DirFS|Chdir|ParseFiles)\b|` +
    String.raw`\.OpenFile\((?!.{0,200}O_(?:WRONLY|APPEND|TRUNC))|"[a-z][\w.-]{0,80}\.[a-z]+/`,
);
/** A verb of `Sprintf`, or the star of a glob. */
const WILDCARD = /%[\d.+#-]*[a-z]|\*/;

/**
 * Returns a function that tells whether Go code has a name in one of its strings, alone or as a part of a path.
 * Returns nothing if the code reads no files. Unless `isExact` is set, `%d` and `*` in a string match any text.
 */
export function namesInCode(
  texts: readonly string[],
  { isExact = false } = {},
): ((name: string) => boolean) | undefined {
  const code = texts.map((text) => text.replace(COMMENT_OR_LITERAL, (all) => (all[0] === '/' ? '' : all)));
  if (!code.some((text) => READS.test(text))) return undefined;
  const literals = code.flatMap((text) => text.replace(IMPORTS, '').match(COMMENT_OR_LITERAL) ?? []);
  const names = new Set(literals.flatMap((literal) => literal.slice(1, -1).normalize('NFC').split('/')));
  if (isExact) return (name) => names.has(name);
  // A bare "%v" would match every file.
  const patterns = [...names]
    .map((name) => name.split(WILDCARD))
    .filter((parts) => parts.length > 1 && /\w/.test(parts.join('')));
  return (name) => names.has(name) || patterns.some((parts) => fits(name, parts));
}

/** Reports whether a name consists of these parts, with anything between them. */
function fits(name: string, [first = '', ...rest]: readonly string[]): boolean {
  if (!name.startsWith(first)) return false;
  let end = first.length;
  for (const part of rest.slice(0, -1)) {
    const at = name.indexOf(part, end);
    if (at < 0) return false;
    end = at + part.length;
  }
  return name.slice(end).endsWith(rest.at(-1) ?? '');
}

/** Chooses the files that a solution's code may read, within the limits. Returns nothing if there are none. */
export function filterFor(
  sources: ReadonlyMap<string, string>,
  others: ReadonlyMap<string, OtherFile> = new Map(),
): OtherFilter | undefined {
  const isOfSolution = ([path, text]: readonly [string, string]): boolean =>
    /(?<!_test)\.go$/.test(path) && !/(?:^|\/)vendor\//.test(path) && !/^package main\b/m.test(text);
  const isNamed = namesInCode([...sources].filter(isOfSolution).map(([, text]) => text));
  if (isNamed === undefined) return undefined;
  const sizes = [...others]
    .flatMap(([path, { size }]) => (size !== undefined && isNamed(posix.basename(path)) ? [size] : []))
    .sort((a, b) => a - b);
  let total = 0;
  const tooLarge = sizes.find(
    (size) => size > OTHER_LIMITS.fileBytes || (total += size) > OTHER_LIMITS.totalBytes,
  );
  const most = sizes.findLast((size) => size < (tooLarge ?? Infinity));
  if (most === undefined) return undefined;
  return (path, size) => size <= most && isNamed(posix.basename(path).normalize('NFC'));
}

/** Returns the files to write for a copy of a submission, so that its runs find and miss the same other files. */
export function filesToCopy({ files, others = new Map() }: Sources): Map<string, string | Uint8Array> {
  const copy = new Map<string, string | Uint8Array>(files);
  const leftOut: string[] = [...(files.get(LANGUAGE_FILES.leftOut)?.match(/.+/g) ?? [])];
  for (const [path, { bytes }] of others) {
    if (bytes === undefined) leftOut.push(path);
    else copy.set(path, bytes);
  }
  return leftOut.length === 0 ? copy : copy.set(LANGUAGE_FILES.leftOut, leftOut.join('\n'));
}

/** Returns the other files of a submission after a later upload of single files, which replace their namesakes. */
export function othersAfter(earlier: Sources, later: Sources): Map<string, OtherFile> {
  return new Map(
    [...(earlier.others ?? [])].map(([path, file]) => [
      path,
      later.others?.get(posix.basename(path)) ?? file,
    ]),
  );
}
