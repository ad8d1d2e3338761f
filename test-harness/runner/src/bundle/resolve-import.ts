import { msg, type Text } from '@lockstep/sentences';
import { posix } from 'node:path';
import { isModuleFile, moduleNamed, MODULES, MODULES_FOLDER } from '../solution/modules/names.ts';
import { remedyFor } from '../solution/modules/remedies.ts';
import type { BuildFailureCode } from '../submission/sources.ts';

/** The target of an import, or the reason why it's rejected. */
export type Resolution =
  | { readonly to: 'file' | 'module'; readonly path: string }
  | { readonly to: 'api' | 'nothing' }
  | { readonly to: 'refusal'; readonly code: BuildFailureCode; readonly why: Text };

/** The files of a submission. */
export interface FileNames {
  has(path: string): boolean;
  /** Returns the reason why an existing file can't be imported. */
  reason(path: string): string | undefined;
  /** Returns the entry file of the library with this name, if there is one. */
  library(name: string): string | undefined;
  /** Lists all paths, so that a refusal can name the file that was meant. */
  paths?(): Iterable<string>;
}

const SUFFIXES = ['', '.ts', '.mts', '.json'];
const INDEXES = ['index.ts', 'index.mts'];

/** Matches script files that students may try to import, but that Lockstep doesn't read. */
const OTHER_SCRIPT = /\.(?:js|mjs|cjs|jsx|tsx|cts)$/;

/**
 * Matches a path into the copy of `@lockstep/api` that a work folder has for editors, and captures the file's name. The
 * copy isn't submitted, but editors prefer its relative path when they add an import.
 */
const EDITORS_COPY = /(?:^|\/)\.lockstep-api(?:$|\/([^./]*))/;

/**
 * Resolves `specifier` in the file `importer`. A submission can import only its own files, `@lockstep/api` and the
 * {@link MODULES}. A reference can also import its libraries.
 */
export function resolveImport(specifier: string, importer: string, files: FileNames): Resolution {
  if (specifier === '@lockstep/api') return { to: 'api' };
  // This module contains only types, so the import matters only to the compiler.
  if (specifier === '@lockstep/api/globals') return { to: 'nothing' };
  const library = files.library(specifier);
  if (library !== undefined) return { to: 'file', path: library };
  const module = moduleNamed(specifier);
  if (module !== undefined) return { to: 'module', path: `${MODULES_FOLDER}/${module.entry}` };
  const quoted = JSON.stringify(specifier);
  if (!/^\.\.?(\/|$)/.test(specifier)) {
    const names = ['@lockstep/api', ...Object.keys(MODULES)].map((name) => JSON.stringify(name)).join(', ');
    const remedy = remedyFor(specifier);
    return refuse(
      msg`imports ${quoted}; a submission may import ${names} and its own files by a relative path. ${remedy}`,
    );
  }
  const base = posix.join(posix.dirname(importer), specifier).replace(/\/$/, '').normalize('NFC');
  if (isModuleFile(importer)) return { to: 'module', path: base };
  const inCopy = EDITORS_COPY.exec(base);
  if (inCopy !== null) return { to: inCopy[1] === 'globals' ? 'nothing' : 'api' };
  if (base === '..' || base.startsWith('../'))
    return refuse(msg`imports ${quoted}, which leaves the submission's folder`);
  const isFolder = /(?:^|\/)\.{0,2}$/.test(specifier);
  const candidates = [
    ...(isFolder ? [] : SUFFIXES.map((suffix) => base + suffix)),
    ...INDEXES.map((name) => posix.join(base, name)),
    ...fromOutput(base),
  ];
  for (const path of candidates) {
    if (files.has(path)) return { to: 'file', path };
    const reason = files.reason(path);
    if (reason !== undefined) {
      return {
        to: 'refusal',
        code: 'refused-file',
        why: msg`imports ${quoted}, but ${JSON.stringify(path)} ${reason}`,
      };
    }
  }
  const meant = inAnotherCase(candidates, files);
  if (meant !== undefined)
    return refuse(
      msg`imports ${quoted}, but the file is named ${JSON.stringify(meant)}, and letter case matters`,
    );
  if (OTHER_SCRIPT.test(specifier))
    return refuse(msg`imports ${quoted}, but the submission has no such file in TypeScript (.ts, .mts)`);
  return refuse(msg`imports ${quoted}, but the submission has no such file`);
}

/** Finds the file that a candidate would name on macOS or Windows. */
function inAnotherCase(candidates: readonly string[], files: FileNames): string | undefined {
  const wanted = new Set(candidates.map((path) => path.toLowerCase()));
  return [...(files.paths?.() ?? [])].find((path) => wanted.has(path.toLowerCase()));
}

/** TypeScript allows importing `./log.ts` as `./log.js`. */
function fromOutput(base: string): string[] {
  if (base.endsWith('.js')) return [`${base.slice(0, -3)}.ts`];
  return base.endsWith('.mjs') ? [`${base.slice(0, -4)}.mts`] : [];
}

function refuse(why: Text): Resolution {
  return { to: 'refusal', code: 'refused-import', why };
}
