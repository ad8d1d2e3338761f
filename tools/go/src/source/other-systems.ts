/* A package may have one file for each of Linux, macOS and Windows. Linux's often works in WebAssembly too. */
import { posix } from 'node:path';

const CONSTRAINT = /^\/\/(?:go:| ?\+)build .*/gm;

/** Reports whether Go leaves a file out on some systems. */
export function isConditional(path: string, text: string): boolean {
  return /_(?:linux|darwin|windows|[a-z]+bsd|amd64|arm64)\.go$/.test(path) || text.search(CONSTRAINT) >= 0;
}

/** Renames and edits a package's files, so that a build for WebAssembly chooses the same ones as a build for Linux. */
export function asOnLinux(files: readonly (readonly [string, string])[]): [path: string, text: string][] {
  const swapped = (line: string): string =>
    line.replace(/\b(?:wasip1|wasm)\b/g, 'never').replace(/\b(?:linux|unix)\b/g, 'wasip1');
  return files
    .filter(([path]) => !/_(?:wasip1|wasm)\.go$/.test(posix.basename(path)))
    .map(([path, text]) => [
      path.replace(/(?<=_linux)\.go$/, '_wasip1.go'),
      text.replace(CONSTRAINT, swapped),
    ]);
}
