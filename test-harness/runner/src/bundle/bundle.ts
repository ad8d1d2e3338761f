import { joinTexts, msg, type Text } from '@lockstep/sentences';
import * as api from '@lockstep/api';
import { packedTextSchema } from '@lockstep/simulator/failure';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as z from 'zod';
import { BUILD_CPU_SECONDS, builderOptions, BUNDLER, idleBuilders } from './builders.ts';
import { ChildKeeper } from '../process/child-keeper.ts';
import type { ChildExit } from '../process/child-process.ts';
import { WaitingChildren } from '../process/idle-children.ts';
import {
  API_GLOBAL,
  EXPORTS_NAME,
  hasCrashed,
  type BuildOutcome,
  type Bundle,
  type BuildReply,
  type BuildRequest,
} from './build-request.ts';
import { show, digestSources, type BuildFailureCode, type Sources } from '../submission/sources.ts';
import { isModuleFile } from '../solution/modules/names.ts';
import { moduleSources } from '../solution/modules/sources.ts';
import { mapWithSources } from './map-sources.ts';

/** The time limit of one build in ms, not counting waits for a processor. A typical build takes 100 ms. */
const BUILD_WALL_MS = 10_000;
/** A retry multiplies the time limit by this factor. */
const RETRY_FACTOR = 3;

/** An empty pool, for a build that needs a fresh child. */
const none = new WaitingChildren(1, 0);

/** See {@link bundleSources}. */
export interface BundleOptions {
  /** The bundle's name in reports. */
  readonly name: string;
  /** Puts file URLs and contents in the source map, so that a debugger finds the files. */
  readonly debug: boolean;
  /** Keeps unused code in the bundle. */
  readonly isWhole?: boolean;
  /** Puts the sources in the source map, so that failures can show their lines. */
  readonly keepsSources?: boolean;
}

const CODES = [
  'no-folder',
  'no-entry',
  'refused-file',
  'syntax',
  'refused-import',
  'build-crashed',
  'build-timeout',
  'bad-patch',
] as const satisfies readonly BuildFailureCode[];

const replySchema = z.discriminatedUnion('ok', [
  z.object({ ok: z.literal(true), js: z.string(), map: z.string(), reached: z.array(z.string()) }),
  z.object({ ok: z.literal(false), code: z.enum(CODES), message: packedTextSchema }),
]);

/**
 * Bundles the entry file and what it imports from `sources`, in a child process.
 *
 * @throws `Error` if the bundler doesn't work at all.
 */
export async function bundleSources(
  sources: Sources,
  entry: string,
  options: BundleOptions,
): Promise<BuildOutcome> {
  if (!sources.files.has(entry)) return noEntry(sources, entry);
  if (sources.files.get(entry)?.trim() === '')
    return { ok: false, code: 'refused-file', message: `${entry} is empty.` };
  const request = JSON.stringify(requestFor(sources, entry, options));
  let [reply, end] = await askBuilder(request, BUILD_WALL_MS, idleBuilders);
  // Retry in a fresh child with more time, in case the machine was at fault and not the submission.
  if (!isAnswer(reply)) [reply, end] = await askBuilder(request, RETRY_FACTOR * BUILD_WALL_MS, none);
  if (!isAnswer(reply)) await checkBundler();
  if (reply === undefined) return died(end);
  return outcomeOf(reply, sources, options);
}

/** Like {@link bundleSources}, but in this process, which takes only milliseconds. For trusted sources only. */
export async function bundleOwnSources(
  sources: Sources,
  entry: string,
  options: BundleOptions,
): Promise<BuildOutcome> {
  if (!sources.files.has(entry)) return noEntry(sources, entry);
  const { bundleRequest } = await import('./bundle-request.ts');
  return outcomeOf(await bundleRequest(requestFor(sources, entry, options)), sources, options);
}

function outcomeOf(reply: BuildReply, sources: Sources, options: BundleOptions): BuildOutcome {
  if (!reply.ok) return { ok: false, code: reply.code, message: reply.message };
  const reached = reply.reached.flatMap((path): [string, string][] => {
    const content = sources.files.get(path);
    return content === undefined ? [] : [[path, content]];
  });
  const plain = options.keepsSources === true ? mapWithSources(reply.map, sources.files) : reply.map;
  const map = options.debug ? mapForDebugger(reply.map, sources) : plain;
  return { ok: true, bundle: { name: options.name, hash: digestSources(reached), js: reply.js, map } };
}

type Reply = z.infer<typeof replySchema>;

function isAnswer(reply: Reply | undefined): boolean {
  return reply !== undefined && !hasCrashed(reply);
}

/** Throws unless the bundler can build a trivial file, so that a broken installation isn't blamed on a submission. */
async function checkBundler(): Promise<void> {
  const sources = {
    name: 'check',
    root: '/',
    files: new Map([['check.ts', 'export const one = 1;']]),
    unread: new Map(),
  };
  const request = JSON.stringify(requestFor(sources, 'check.ts', { name: sources.name, debug: false }));
  const [reply] = await askBuilder(request, RETRY_FACTOR * BUILD_WALL_MS, none);
  if (reply?.ok === true) return;
  throw new Error(
    "Lockstep's bundler, esbuild, doesn't work on this machine. If node_modules comes from another system, " +
      'install it again here. Otherwise check that there is enough free memory and disk space.',
  );
}

async function askBuilder(
  request: string,
  wallMs: number,
  children: WaitingChildren,
): Promise<[Reply | undefined, ChildExit]> {
  let reply: Reply | undefined;
  const options = await builderOptions();
  const keeper = new ChildKeeper(undefined, children);
  const onLine = (line: string): boolean => {
    reply = parseReply(line);
    return isAnswer(reply);
  };
  const end = await keeper.ask(options, { input: () => request, wallMs, onLine });
  await keeper.close();
  return [reply, end];
}

function requestFor(sources: Sources, entry: string, { isWhole = false }: BundleOptions): BuildRequest {
  return {
    bundler: pathToFileURL(join(BUNDLER, 'lib/main.js')).href,
    files: [...sources.files],
    unread: [...sources.unread],
    libraries: [...(sources.libraries?.entries ?? [])],
    modules: moduleSources(),
    entry,
    isWhole,
    apiNames: Object.keys(api),
  };
}

function parseReply(line: string): Reply | undefined {
  try {
    return replySchema.parse(JSON.parse(line));
  } catch {
    return undefined;
  }
}

function noEntry(sources: Sources, entry: string): BuildOutcome {
  const reason = sources.unread.get(entry);
  if (reason !== undefined) return { ok: false, code: 'refused-file', message: msg`${entry} ${reason}.` };
  return { ok: false, code: 'no-entry', message: describeMissingEntry(sources, entry) };
}

/** Describes what a submission contains instead of its entry file. */
function describeMissingEntry(sources: Sources, entry: string): Text {
  const [name, paths] = [show(sources.name), [...sources.files.keys()]];
  const below = paths.filter((path) => path.endsWith(`/${entry}`)).map((path) => show(path));
  if (below.length > 0)
    return msg`There is no ${entry} in ${name}; there is ${joinTexts(below.slice(0, 3), ' and ')}.`;
  if (paths.length === 0) return msg`There is no ${entry} in ${name}; it holds no TypeScript file.`;
  const top = paths.filter((path) => !path.includes('/'));
  return msg`There is no ${entry} in ${name}; it holds ${(top.length > 0 ? top : paths).slice(0, 5).join(', ')}.`;
}

function died(end: ChildExit): BuildOutcome {
  if (end.killed === 'wall-time' || end.signal === 'SIGXCPU') {
    const message = `Bundling took more than ${BUILD_CPU_SECONDS} s. Ordinary code doesn't take that long.`;
    return { ok: false, code: 'build-timeout', message };
  }
  return {
    ok: false,
    code: 'build-crashed',
    message: "The bundler crashed on this submission. Ordinary code doesn't cause that.",
  };
}

function mapForDebugger(map: string, all: Sources): string {
  const parsed = JSON.parse(map) as { sources: string[] };
  const sources = parsed.sources.map((source) => pathToFileURL(absolutePath(source, all)).href);
  const sourcesContent = parsed.sources.map(
    (source) => all.files.get(source) ?? moduleSources()[source] ?? null,
  );
  // A debugger steps over the sources in this list.
  const ignoreList = parsed.sources.flatMap((source, index) => (isModuleFile(source) ? index : []));
  return JSON.stringify({ ...parsed, sources, sourcesContent, ignoreList });
}

function absolutePath(path: string, { root, libraries }: Sources): string {
  for (const [prefix, folder] of libraries?.roots ?? []) {
    if (path.startsWith(prefix)) return join(folder, path.slice(prefix.length));
  }
  return join(root, path);
}

/** This string is split in two so that tools don't mistake it for this file's own source map comment. */
const MAP_COMMENT = `//# ${'sourceMappingURL'}=`;

/**
 * Wraps a bundle as a CommonJS module, to run it directly in Node. The module exports a function that takes the
 * exports of `@lockstep/api` and returns the exports of the entry file.
 */
export function toNodeModule({ js, map }: Bundle): string {
  const inline = Buffer.from(map).toString('base64');
  return (
    `module.exports = (${API_GLOBAL}) => { ${js}\n;return ${EXPORTS_NAME}; };\n` +
    `${MAP_COMMENT}data:application/json;base64,${inline}\n`
  );
}
