/**
 * `nx run bench:mistakes [LAB...]` finds the stored mistakes whose reports take longest. Timing every command would
 * take an hour, so it first counts the events that each mistake's step runs until it has chosen its failure. Then it
 * measures the CPU time of `test --step` for the median mistake and for the `--slowest` ones.
 */
import { readSteps } from '@lockstep/cli/labs/handout-order';
import { DEFAULT_SEEDS } from '@lockstep/cli/terminal/seed-option';
import { runStep } from '@lockstep/cli/testing/run-step';
import {
  engine,
  localSeed,
  jobBase,
  ReferenceCache,
  type Engine,
  type LoadedImplementation,
} from '@lockstep/runs';
import { ChildKeeper, discoverLabs, REPO_ROOT, type LabInfo, type Row } from '@lockstep/test-harness/runner';
import { parseArgs } from 'node:util';
import { print } from './measure.ts';
import { measureWaits, mistakesIn, type StoredMistake } from './mistake-waits.ts';

/** A recording costs about as much as this many plain runs. */
const RECORDING_WEIGHT = 4;

/** A run that kills its process has no count of events. The watchdog takes about as long as this many. */
const LOST_RUN_EVENTS = 200_000;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { slowest: { type: 'string', default: '8' } },
});
const labs = await discoverLabs();
const references = new ReferenceCache(engine, labs);

async function load(lab: LabInfo, { files }: StoredMistake): Promise<LoadedImplementation> {
  const sources = { name: 'solution', root: lab.folder, files: files(), unread: new Map() };
  const built = await engine.buildSources(sources, lab);
  if (!built.ok) throw new Error(String(built.message));
  const layers = await references.layersOf(lab);
  return { lab, source: { kind: 'folder', path: lab.folder }, bundle: built.bundle, layers, suites: [] };
}

function eventsOf({ traceHash, counters }: Row): number {
  return traceHash === '' ? LOST_RUN_EVENTS : counters.events;
}

/** Counts the events of all attempts before the report, and those of its recording. */
async function eventsUntilReport(lab: LabInfo, mistake: StoredMistake, keeper: ChildKeeper): Promise<number> {
  const ids = readSteps(lab).find(({ id }) => id === mistake.step)?.tests ?? [];
  const all = [lab.firstSteps ?? [], lab.parts].flat().flatMap((part) => part.tests);
  const tests = ids.flatMap((id) => all.filter((test) => test.id === id));
  const requests = Array.from({ length: DEFAULT_SEEDS }, (_, i) => localSeed(i))
    .flatMap((seed) => tests.map(({ id, general }) => ({ test: id, seed, isGeneral: general === true })))
    .sort((a, b) => Number(a.isGeneral) - Number(b.isGeneral))
    .map(({ test, seed }) => ({ test, seed }));
  let events = 0;
  const counting: Engine = {
    ...engine,
    runJob: async (...job) => {
      const outcome = await engine.runJob(...job);
      for (const row of outcome.rows) events += eventsOf(row);
      return outcome;
    },
  };
  const reported = new AbortController();
  const step = { base: jobBase(await load(lab, mistake)), requests, tests };
  const { internalError } = await runStep(counting, step, {
    keepers: [keeper],
    signal: reported.signal,
    settles: () => false,
    stopsAtFlood: true,
    onRow: () => undefined,
    onFirstFailure: async (row) => {
      events += RECORDING_WEIGHT * eventsOf(row);
      reported.abort();
    },
  });
  if (internalError !== undefined) throw new Error(internalError);
  return events;
}

const counted: { lab: LabInfo; name: string; events: number }[] = [];
for (const lab of labs.filter(({ id }) => positionals.length === 0 || positionals.includes(id))) {
  const keeper = new ChildKeeper();
  for (const [name, mistake] of mistakesIn(REPO_ROOT, lab)) {
    const events = await eventsUntilReport(lab, mistake, keeper);
    print(`${lab.id}/${name}: ${events} events`);
    counted.push({ lab, name, events });
  }
  await keeper.close();
}
counted.sort((a, b) => b.events - a.events);
const slowest = counted.slice(0, Number(values.slowest));
const ordinary = slowest.length === 0 ? undefined : counted[Math.floor(counted.length / 2)];
const built = new Set<LabInfo>();
for (const { lab, name, events } of ordinary === undefined ? [] : [ordinary, ...slowest]) {
  const measure = (id: string): ReturnType<typeof measureWaits> =>
    measureWaits(REPO_ROOT, lab, id, { cpu: true, limit: 600 });
  // A lab's first command builds its programs.
  if (!built.has(lab)) await measure(counted.findLast((one) => one.lab === lab)?.name ?? name);
  built.add(lab);
  const { report, end } = await measure(name);
  const waits = `${report.toFixed(1)} CPU s to the report, and ${(end - report).toFixed(1)} more to the end`;
  print(`${lab.id}/${name}${name === ordinary?.name ? ' (the median)' : ''}: ${events} events, ${waits}`);
}
