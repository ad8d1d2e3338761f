/*
 * The child process that type-checks submissions, one at a time. Each request contains the submission's files and all
 * types. The child opens only the compiler on disk, whatever a submission imports. It keeps the parsed types, so
 * later checks are about 20 times faster than the first.
 */
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type ts from 'typescript';

/** A request to check one submission. */
export interface TypeCheckRequest {
  /** The file URL of the compiler's module. */
  readonly compiler: string;
  /** In the format of `tsconfig.json`. */
  readonly compilerOptions: object;
  /** The entry files. */
  readonly roots: readonly string[];
  /** The absolute paths and contents of the files to report errors for. */
  readonly own: readonly (readonly [path: string, text: string])[];
  /** The paths and contents of other files that they may import. */
  readonly others: readonly (readonly [path: string, text: string])[];
}

/** A type error in one of the submission's files. */
export interface TypeCheckError {
  readonly path: string;
  /** Lines and columns start at 1. */
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

/** No report shows more errors than this. */
const MAX_ERRORS = 1000;

const read = new Map<string, ts.SourceFile>();

async function main(): Promise<void> {
  for await (const line of createInterface({ input: process.stdin })) {
    const errors = await errorsOf(JSON.parse(line) as TypeCheckRequest);
    // oxlint-disable-next-line house/whole-writes -- descriptor 3 is a pipe to the parent
    writeFileSync(3, `${JSON.stringify(errors)}\n`);
  }
}

async function errorsOf(request: TypeCheckRequest): Promise<TypeCheckError[]> {
  // An import would first scan all nine megabytes for their exports.
  const compiler = createRequire(request.compiler)(fileURLToPath(request.compiler)) as typeof ts;
  const { options } = compiler.convertCompilerOptionsFromJson(request.compilerOptions, '/');
  const own = new Map(request.own);
  const host = hostOf(compiler, own, new Map(request.others));
  const program = compiler.createProgram({ rootNames: request.roots, options, host });
  const files = [...own.keys()].flatMap((path) => program.getSourceFile(path) ?? []);
  const syntax = files.flatMap((file) => program.getSyntacticDiagnostics(file));
  const errors = syntax.length > 0 ? syntax : files.flatMap((file) => program.getSemanticDiagnostics(file));
  return compiler.sortAndDeduplicateDiagnostics(errors).slice(0, MAX_ERRORS).flatMap(placed);

  function placed({ file, start = 0, messageText }: ts.Diagnostic): TypeCheckError[] {
    if (file === undefined) return [];
    const { line, character } = file.getLineAndCharacterOfPosition(start);
    // The first nested message names the member at fault. Deeper ones only add detail.
    const message =
      typeof messageText === 'string'
        ? messageText
        : [messageText, ...(messageText.next ?? []).slice(0, 1)].map((one) => one.messageText).join(' ');
    return [{ path: file.fileName, line: line + 1, column: character + 1, message }];
  }
}

/** Creates a compiler host that sees only the request's files. */
function hostOf(
  compiler: typeof ts,
  own: ReadonlyMap<string, string>,
  others: ReadonlyMap<string, string>,
): ts.CompilerHost {
  const readFile = (path: string): string | undefined => own.get(path) ?? others.get(path);
  return {
    fileExists: (path) => readFile(path) !== undefined,
    readFile,
    getSourceFile(path, options) {
      const text = readFile(path);
      if (text === undefined) return undefined;
      const known = own.has(path) ? undefined : read.get(path);
      if (known?.text === text) return known;
      const file = compiler.createSourceFile(path, text, options);
      if (!own.has(path)) read.set(path, file);
      return file;
    },
    jsDocParsingMode: compiler.JSDocParsingMode.ParseForTypeErrors,
    getDefaultLibFileName: () => '',
    getCurrentDirectory: () => '/',
    getCanonicalFileName: (path) => path,
    useCaseSensitiveFileNames: () => true,
    getNewLine: () => '\n',
    writeFile: () => undefined,
  };
}

void main();
