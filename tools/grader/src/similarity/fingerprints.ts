import { WinnowFilter } from '@dodona/dolos-core';
import { createHash } from 'node:crypto';
import { goTokens } from './go-tokens.ts';
import type { Files, Token } from './tokens.ts';
import { typeScriptTokens } from './typescript-tokens.ts';

/** The tokens in a fingerprint, about two statements. go-skeleton.json depends on this and on the window. */
export const FINGERPRINT_TOKENS = 16;
/** Winnowing keeps at least one of this many consecutive fingerprints. */
const WINDOW = 4;

/** A file's tokens. */
export interface ScannedFile {
  readonly path: string;
  readonly text: string;
  readonly tokens: readonly Token[];
  /** The parser gave up, so there are no tokens. */
  readonly isUnread?: true;
}

/** Splits the source files into tokens. */
export function scan(files: Files): ScannedFile[] {
  return [...files].map(([path, text]) => {
    try {
      return { path, text, tokens: path.endsWith('.go') ? goTokens(text) : typeScriptTokens(text) };
    } catch {
      return { path, text, tokens: [], isUnread: true };
    }
  });
}

/** Returns a file's fingerprints, each with the index of its first token. */
export function fingerprintsIn({ tokens }: ScannedFile, window = WINDOW): { hash: number; start: number }[] {
  return new WinnowFilter(FINGERPRINT_TOKENS, window).fingerprints(tokens.map(({ kind }) => kind));
}

/** Returns the fingerprints of a piece of work. */
export function fingerprintsOf(files: readonly ScannedFile[], window = WINDOW): Set<number> {
  return new Set(files.flatMap((file) => fingerprintsIn(file, window).map(({ hash }) => hash)));
}

/** A file's distinct fingerprints. */
export interface FileFingerprints {
  readonly all: Uint32Array;
  /** The parser gave up, so there are none. */
  readonly isUnread: boolean;
}

/** The stages of our solution share files, and so do the submissions of a class. */
const parsed = new Map<string, FileFingerprints>();

/** Returns a file's fingerprints. Equal files are parsed once. */
export function fingerprintsOfFile(path: string, text: string, window: number = WINDOW): FileFingerprints {
  const key = `${window} ${path} ${createHash('sha256').update(text).digest('hex')}`;
  return parsed.getOrInsertComputed(key, () => {
    const files = scan(new Map([[path, text]]));
    const all = Uint32Array.from(fingerprintsOf(files, window));
    return { all, isUnread: files.some(({ isUnread }) => isUnread) };
  });
}

/** Returns every fingerprint that this code can have, whatever a student writes around it. */
export function allFingerprintsOf(files: Files): Set<number> {
  return new Set([...files].flatMap(([path, text]) => [...fingerprintsOfFile(path, text, 1).all]));
}
