import { API_FOLDER } from '@lockstep/handouts/files';
import { digestSources, hasOldDecorators } from '@lockstep/test-harness/load';
import { bundleOf, writeCachedJson, readCachedJson, type Program } from '@lockstep/test-harness/programs';
import {
  ChildKeeper,
  dependencyFolder,
  permissionFlags,
  WaitingChildren,
  type LabInfo,
} from '@lockstep/test-harness/runner';
import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { readWork } from '../../code/build-work.ts';
import { solutionTypes, submissionCompilerOptions } from '../../labs/submission-types.ts';
import type { TypeCheckError, TypeCheckRequest } from './type-check-child.ts';

const HEAP_MB = 512;
const DATA_MB = 1500;
const WALL_MS = 60_000;
const MAX_OUTPUT = 2_000_000;

/** The program that type-checks submissions; see type-check-child.ts. */
export const TYPES_PROGRAM: Program = {
  name: 'types',
  source: `import './tools/cli/src/testing/types/type-check-child.ts';`,
};

/** Starting the compiler takes ten times as long as a check, so with `--watch` the child stays alive. */
const waiting = new WaitingChildren(50, 1);

/**
 * Returns the type errors in a submission's entry file and its imports, as `file:line:column: message`. They are only
 * advice: if the types crash the compiler, the list is empty.
 *
 * A check takes about as long as the tests of one part, so results are cached.
 *
 * @param due the files are read at once, but their check waits for this.
 */
export async function typeErrors(
  folder: string,
  lab: LabInfo,
  signal?: AbortSignal,
  due?: Promise<void>,
): Promise<string[]> {
  const read = await readWork(folder, lab);
  if (!read.ok) return [];
  await due;
  // pnpm installs a link, which Node's permission model wouldn't let the child follow.
  const compiler = realpathSync(dependencyFolder('typescript'));
  const request = requestFor(compiler, read.sources.files, lab.entry);
  const manifest = readFileSync(join(compiler, 'package.json'), 'utf8');
  const inputs = { request: JSON.stringify(request), manifest };
  const note = `type-errors-${digestSources(Object.entries(inputs))}`;
  const before = readCachedJson(note, (data) => data as string[]);
  if (before !== undefined) return before;
  const errors = (await check(compiler, request, signal))?.map(sentenceOf);
  if (errors !== undefined) writeCachedJson(note, errors);
  return errors ?? [];
}

/** The virtual folders in which the compiler sees the submission and the API, laid out as in a work folder. */
const OWN = '/submission/';
const API = `${OWN}${API_FOLDER}`;

function requestFor(compiler: string, files: ReadonlyMap<string, string>, entry: string): TypeCheckRequest {
  const decorators = hasOldDecorators(files) ? { experimentalDecorators: true } : {};
  return {
    compiler: pathToFileURL(join(compiler, 'lib/typescript.js')).href,
    compilerOptions: { ...submissionCompilerOptions(API), ...decorators },
    roots: [`${API}/globals.d.ts`, `${OWN}${entry}`],
    own: [...files].map(([path, text]) => [`${OWN}${path}`, text]),
    others: Object.entries(solutionTypes()).map(([name, text]) => [`${API}/${name}`, text]),
  };
}

/** Returns `undefined` if the compiler didn't finish. */
async function check(
  compiler: string,
  request: TypeCheckRequest,
  signal: AbortSignal | undefined,
): Promise<TypeCheckError[] | undefined> {
  const script = await bundleOf(TYPES_PROGRAM);
  const permissions = permissionFlags([script, join(compiler, '*')]);
  // A check finishes before optimization pays off, so --no-opt saves a third of the time.
  const speed = ['--no-opt', `--max-old-space-size=${HEAP_MB}`];
  const keeper = new ChildKeeper(undefined, waiting);
  let errors: TypeCheckError[] | undefined;
  const options = {
    script,
    nodeFlags: [...speed, ...permissions],
    reads: [compiler],
    dataMb: DATA_MB,
    maxLineBytes: MAX_OUTPUT,
  };
  const onLine = (line: string): boolean => {
    errors = JSON.parse(line) as TypeCheckError[];
    return true;
  };
  await keeper.ask(options, { input: () => JSON.stringify(request), onLine, wallMs: WALL_MS, signal });
  await keeper.close();
  return errors;
}

function sentenceOf({ path, line, column, message }: TypeCheckError): string {
  return `${path.slice(OWN.length)}:${line}:${column}: ${forStudents(message)}`;
}

/** True if a type error is about a name, or a member of a global, that a solution doesn't have. */
export function namesWhatIsMissing(error: string): boolean {
  const ofGlobal = /: Property '.*' does not exist on type '(?:\w+Constructor|Console|Math|typeof .*)'/;
  // A refusal starts with the name, in backticks.
  return ofGlobal.test(error) || /:\d+: (?:Cannot find name '|`)/.test(error);
}

/** Returns the reason that a refused global's type carries. Otherwise it drops advice that students can't follow. */
function forStudents(message: string): string {
  const refusal = /\bRefused<"(.*?)">/.exec(message)?.[1];
  return refusal === undefined
    ? message.replace(/ Do you need to (?:install|change) .*$/, '')
    : `${refusal}.`;
}
