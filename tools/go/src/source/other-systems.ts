/* A package may have one file for each system. The one for browsers or for Linux often works under WASI too. */
import { posix } from 'node:path';

const CONSTRAINT = /^\/\/(?:go:| ?\+)build .*/gm;

/** Reports whether Go leaves a file out on some systems. */
export function isConditional(path: string, text: string): boolean {
  return /_(?:linux|darwin|windows|[a-z]+bsd|amd64|arm64)\.go$/.test(path) || text.search(CONSTRAINT) >= 0;
}

/** Renames and edits a package's files, so that a build for WebAssembly chooses those of the closest system. */
export function portToWasm(files: readonly (readonly [string, string])[]): [path: string, text: string][] {
  const [tags, suffix] = fitsAsInBrowser(files)
    ? [/\bjs\b/g, /(?<=_js)\.go$/]
    : [/\b(?:linux|unix)\b/g, /(?<=_linux)\.go$/];
  const swapped = (line: string): string =>
    line.replace(/\b(?:wasip1|wasm)\b/g, 'never').replace(tags, 'wasip1');
  return files
    .filter(([path]) => !/_(?:wasip1|wasm)\.go$/.test(posix.basename(path)))
    .map(([path, text]) => [path.replace(suffix, '_wasip1.go'), text.replace(CONSTRAINT, swapped)]);
}

/** A version for browsers makes no system calls. It fits us too, unless it calls JavaScript. */
function fitsAsInBrowser(files: readonly (readonly [string, string])[]): boolean {
  const isForBrowsers = ([path, text]: readonly [string, string]): boolean =>
    path.endsWith('_js.go') ||
    (text.match(CONSTRAINT) ?? []).some((line) => /build js(?: [\w |]+)?\s*$/.test(line));
  return files.some(isForBrowsers) && !files.some(([, text]) => text.includes('"syscall/js"'));
}
