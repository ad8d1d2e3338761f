/* The modules that a solution may import, such as `node:events`. Each file is compiled when code first needs it. */
import type { Files } from '@lockstep/handouts/files';
import { isModuleFile } from '@lockstep/runner/modules';
import type { Module } from '../formats.ts';

type CompileFile = (path: string, sources: ReadonlyMap<string, string>, lines: undefined) => Module;

let sources: ReadonlyMap<string, string> = new Map();
const compiled = new Map<string, Module>();

/** Gives the compiler the modules' sources. Call it before compiling code that imports one. */
export function useModules(files: Files): void {
  sources = new Map(Object.entries(files));
}

/** Returns the compiled file, or `undefined` if the path is one of the student's. */
export function importedModule(path: string, compileFile: CompileFile): Module | undefined {
  if (!isModuleFile(path)) return undefined;
  if (!sources.has(path)) throw new Error(`the compiler wasn't given ${path}`);
  const known = compiled.get(path);
  if (known !== undefined) return known;
  // Without a source map or lines, the file shows in no stack and no report.
  const { map: _, ...module } = compileFile(path, sources, undefined);
  compiled.set(path, module);
  return module;
}
