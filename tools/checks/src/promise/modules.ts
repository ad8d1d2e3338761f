import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import ts from 'typescript';
import { ROOT } from '../files.ts';
import type { Declarations } from './declarations.ts';

/** The modules of several versions in one program, so that its checker can compare their types. */
export interface Modules {
  readonly checker: ts.TypeChecker;
  /** The exports of an import path, in a release or else today. */
  exportsOf(specifier: string, version?: string): readonly ts.Symbol[] | undefined;
}

/** A release's file lies beside its source, under a name such as `index@1.2.0.d.ts`, so it finds the same libraries. */
const VERSION = /@([^/@]+)\.d\.ts$/;

/** Loads the releases beside today's code. Any of today's files that `today` lacks is read from the repository. */
export function loadModules(releases: ReadonlyMap<string, Declarations>, today: Declarations): Modules {
  const named = (file: string, version?: string): string =>
    (version === undefined ? file : file.replace(/\.tsx?$/, `@${version}.d.ts`)).replaceAll('\\', '/');
  const fileOf = (specifier: string, version?: string): string | undefined => {
    const file = (releases.get(version ?? '') ?? today).paths[specifier];
    return file && named(join(ROOT, file), version);
  };
  const versions = [[undefined, today] as const, ...releases];
  const texts = new Map(
    versions.flatMap(([version, { files }]) =>
      Object.entries(files).map(([file, text]) => [named(join(ROOT, file), version), text] as const),
    ),
  );
  const { compilerOptions } = JSON.parse(readFileSync(join(ROOT, 'tsconfig.base.json'), 'utf8')) as {
    compilerOptions: object;
  };
  const { options } = ts.convertCompilerOptionsFromJson({ ...compilerOptions, lib: ['es2023', 'dom'] }, ROOT);
  const cache = ts.createModuleResolutionCache(ROOT, (name) => name, options);
  const host = ts.createCompilerHost(options);
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone;
  host.readFile = (file) => texts.get(file) ?? ts.sys.readFile(file);
  host.resolveModuleNameLiterals = (literals, importer) =>
    literals.map(({ text }) => {
      const version = VERSION.exec(importer)?.[1];
      const file = fileOf(text, version) ?? named(join(dirname(importer), text), version);
      if (!texts.has(file)) return ts.resolveModuleName(text, importer, options, host, cache);
      return { resolvedModule: { resolvedFileName: file, extension: ts.Extension.Ts } };
    });
  const roots = versions.flatMap(([version, { paths }]) =>
    Object.keys(paths).flatMap((specifier) => fileOf(specifier, version) ?? []),
  );
  const program = ts.createProgram(roots, options, host);
  const checker = program.getTypeChecker();
  return {
    checker,
    exportsOf(specifier, version) {
      const source = program.getSourceFile(fileOf(specifier, version) ?? '');
      const module = source && checker.getSymbolAtLocation(source);
      return module && checker.getExportsOfModule(module);
    },
  };
}
