/** Runs the guide's queue and its test on each safety bug of the logs, and counts the bugs that `simulate` finds. */
import * as api from '@lockstep/api';
import * as linearizability from '@lockstep/linearizability';
import { applyBug, parseBug } from '@lockstep/test-harness/load';
import { discoverLabs, readReference, REPO_ROOT, type LabInfo } from '@lockstep/test-harness/runner';
import { build, type Plugin } from 'esbuild';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { compileFunction } from 'node:vm';
import * as rsm from '../../../libs/rsm/src/index.ts';
import { simulate, SimulationFailure, type SimulationOptions } from '@lockstep/simulate';
import { print } from './measure.ts';
import { safetyBugs } from './safety-bugs.ts';

/** The bugs that this test can't trigger with any faults, by what they need. */
const OUT_OF_REACH = {
  'another number of servers': [
    'half-is-a-majority',
    'ballots-for-eight-servers',
    'acknowledgements-counted-per-answer',
    'votes-counted-per-answer',
    'votes-kept-in-next-term',
  ],
  'hundreds of entries between two snapshots, or thousands in all': [
    'large-batch-cut-short',
    'promise-cut-short',
    'promise-fits-one-message',
    'snapshot-keeps-256-entries',
    'write-capped-at-500-entries',
    'names-padded-to-four-digits',
    'difference-cut-short',
    'difference-from-the-last-500',
  ],
  'a minute without a leader, or a hundred elections': ['open-proposals-expire', 'epochs-compared-as-text'],
  'a service with empty commands, or one that changes its commands': [
    'empty-command-lost-on-disk',
    'applied-command-shared',
  ],
};
const skipped = new Set(Object.values(OUT_OF_REACH).flat());

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    /** Uses `faults: true`. */
    mild: { type: 'boolean', default: false },
    /** Runs the logs without a bug. */
    correct: { type: 'boolean', default: false },
    half: { type: 'string' },
    bug: { type: 'string', default: '' },
    seeds: { type: 'string', default: '100' },
  },
});

/** Evaluates a file with some sources replaced. It shares `modules` with us, so that they warm up only once. */
async function load(
  entry: string,
  modules: Record<string, unknown>,
  sources = new Map<string, string>(),
): Promise<unknown> {
  const patch: Plugin = {
    name: 'patch',
    setup: (bundler) =>
      bundler.onLoad({ filter: /\.ts$/ }, ({ path }) => ({
        contents: sources.get(path) ?? readFileSync(path),
        loader: 'ts',
      })),
  };
  const { outputFiles } = await build({
    entryPoints: [entry],
    external: Object.keys(modules),
    plugins: [patch],
    bundle: true,
    format: 'cjs',
    write: false,
  });
  const module = { exports: { default: undefined } };
  compileFunction(outputFiles[0]?.text ?? '', ['module', 'require'])(module, (name: string) => modules[name]);
  return module.exports.default;
}

/** Returns the options of the example's test, with another log below its queue. */
async function queueOn(lab: LabInfo, bugFile?: string): Promise<SimulationOptions> {
  const reference = readReference(lab);
  const files =
    bugFile === undefined ? [] : applyBug(parseBug(readFileSync(bugFile, 'utf8'), bugFile), reference.files);
  const sources = new Map([...files].map(([file, text]) => [reference.pathOf(file), text]));
  const createRaft = await load(reference.pathOf('index.ts'), { '@lockstep/api': api }, sources);
  return new Promise((resolve, reject) => {
    load(join(REPO_ROOT, 'examples/replicated-queue/queue.test.ts'), {
      'lockstep/api': api,
      'lockstep/linearizability': linearizability,
      'lockstep/raft': { createRaft },
      'lockstep/rsm': rsm,
      'lockstep/simulate': { simulate: resolve },
      vitest: { test: (_: string, body: () => unknown) => body() },
    }).catch(reject);
  });
}

async function fails(id: string, simulation: SimulationOptions): Promise<boolean> {
  const began = process.cpuUsage();
  const options = {
    ...simulation,
    seeds: Number(values.seeds),
    shrink: false,
    ...(values.mild && { faults: true }),
  };
  const result = await simulate(options).catch((error: unknown) => {
    if (error instanceof SimulationFailure) return error;
    throw error;
  });
  const { user, system } = process.cpuUsage(began);
  const isFailure = result instanceof SimulationFailure;
  const text = isFailure
    ? `fails seed ${result.seed}: ${result.property}`
    : `passes ${JSON.stringify(result)}`;
  print(`${id}\t${((user + system) / 1e6).toFixed(1)} CPU s\t${text}`);
  return isFailure;
}

const logs = positionals.length > 0 ? positionals : ['raft', 'paxos', 'zab'];
const outcomes: boolean[] = [];
for (const lab of (await discoverLabs()).filter(({ id }) => logs.includes(id))) {
  const bugs = safetyBugs(lab).filter(
    ({ id, half }) => !skipped.has(basename(id)) && id.match(values.bug) && half === (values.half ?? half),
  );
  for (const { id, file } of values.correct ? [{ id: lab.id, file: undefined }] : bugs)
    outcomes.push(await fails(id, await queueOn(lab, file)));
}
print(`${outcomes.filter(Boolean).length} of ${outcomes.length} failed`);
