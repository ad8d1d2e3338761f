import type { NodeId } from '@lockstep/api';
import { Sentence } from '@lockstep/sentences';
import type { Filmable } from '../picture/with-film.ts';
import type { Behaviors, CountedRun } from '../suite/behaviors.ts';
import type { FailedRun } from '../suite/explainer.ts';
import type { BoundResult, Exploration, RunPosition, RunResult } from '../suite/run.ts';
import type { Lab } from '../suite/types.ts';
import type { Verdict } from '../suite/verdict.ts';
import { cutPhrase } from '../trace/bounded.ts';
import { OMITTED, type Fact, type RunRecord } from '../trace/record.ts';
import { NodeCounters } from './node-counters.ts';
import { RecordingChooser, type Choice } from './chooser.ts';
import { isSmallAndCodeFree } from './code-free.ts';
import { previewOf } from './host.ts';
import { reworded } from './reworded.ts';
import type { Setup } from './setup.ts';
import type { World } from './world.ts';

/** Records a state without running any code of the implementation. */
export function showState(
  { states, facts, isProxy, vocabulary }: World,
  node: NodeId,
  name: string,
  value: unknown,
  news?: string | Sentence,
): void {
  const isPlain = typeof value !== 'object' || value === null || Sentence.isOne(value);
  const isReadable = isPlain || isSmallAndCodeFree(value, isProxy);
  const shown = isReadable ? value : previewOf(value, isProxy);
  facts?.shown(node, name, isReadable ? value : OMITTED);
  states?.set(node, name, reworded(shown, vocabulary), reworded(news, vocabulary));
}

/** Returns how far a run has come. */
export function positionOf(world: World | undefined): RunPosition {
  return {
    atMs: (world?.nowUs ?? 0) / 1000,
    ...(world?.running === undefined ? {} : { node: world.running.node.id }),
    ...(world?.scales === undefined ? {} : { phrases: [[String(world.scales), cutPhrase(world.scales)]] }),
    ...(world?.recorder === undefined
      ? {}
      : { trace: world.recorder.events, phrases: world.recorder.phrases.entries() }),
    ...(world?.recorder?.history && { fieldHistory: world.recorder.history.recorded }),
  };
}

/** Collects the result of a run that has ended. */
export function resultOf(world: World, setup: Setup, verdict: Verdict, bounds: BoundResult[]): RunResult {
  const { options, test, chooser, plan, drawn, servers } = setup;
  return {
    test: test.id,
    seed: options.seed,
    verdict,
    reached: [...world.reached].sort(),
    traceHash: world.hash.hex,
    simulatedMs: world.nowUs / 1000,
    // The total includes the events of the script and the devices.
    counters: { ...NodeCounters.sum(world.nodes.map(({ counters }) => counters)), events: world.sequence },
    ...(world.quietPeriods > 0 && { quietPeriods: world.quietPeriods }),
    faults: Object.fromEntries([...world.faults].sort(([a], [b]) => (a < b ? -1 : 1))),
    bounds: [...bounds],
    plan,
    ...(options.explore === true ? { exploration: explorationOf(world, drawn) } : {}),
    ...recordingOf(world, options.lab),
    ...behaviorsOf(world, options.behaviors, servers, test.settings),
    ...(world.actionLog && { actions: [...world.actionLog.actions] }),
    ...(chooser instanceof RecordingChooser ? { choices: [...chooser.choices] } : {}),
  };
}

/** Returns what painters need. */
export function filmableOf(world: World, { options, test, servers }: Setup, { facts }: RunRecord): Filmable {
  const nodes = world.nodes.map(({ id }) => id);
  const { settings = {} } = test;
  const isPlayed = options.isPlayed === true;
  return { facts, violation: world.ending?.reported, nodes, servers, settings, isPlayed };
}

/** Returns what explainers need, if the run has failed. */
export function failedRunOf(
  world: World,
  { options, test, servers }: Setup,
  record: RunRecord,
  { verdict, lines, states }: RunResult,
  uncaught: Fact | undefined,
): FailedRun | undefined {
  if (verdict.status === 'pass') return undefined;
  const reported = world.ending?.reported;
  const facts = record.facts.filter(({ atMs }) => atMs <= verdict.atMs);
  if (uncaught !== undefined)
    facts.splice(facts.findLastIndex(({ atMs }) => atMs <= uncaught.atMs) + 1, 0, uncaught);
  return {
    ...record,
    test: test.id,
    facts,
    lines,
    notes: world.recorder?.lines?.changes.notes.filter(({ atMs }) => atMs <= verdict.atMs),
    states,
    replicationScopes: options.lab.traceHints?.replicationScopes ?? options.lab.layers,
    violation: reported?.property === verdict.property ? reported : verdict,
    endMs: verdict.atMs,
    booting: world.nodes.filter(({ incarnation }) => incarnation?.isBooted === false).map(({ id }) => id),
    servers,
    allServers: world.nodes.filter(({ role }) => role === 'server').map(({ id }) => id),
    settings: test.settings ?? {},
  };
}

function explorationOf(world: World, drawn: readonly Choice[]): Exploration {
  return {
    effects: Object.fromEntries(world.nodes.map((node) => [node.id, node.effects])),
    orderHash: world.nodes.map((node) => node.orderHash?.hex ?? '').join(''),
    features: world.novelty?.features ?? [],
    drawn,
  };
}

/** Returns the fields of a result that only a recorded run has. */
function recordingOf(
  { recorder, states }: World,
  lab: Lab,
): Pick<RunResult, 'trace' | 'states' | 'phrases' | 'hints' | 'lines' | 'fieldHistory'> {
  if (recorder === undefined || states === undefined) return {};
  const history = recorder.history?.recorded;
  if (history !== undefined && recorder.history?.field !== undefined) {
    const values = history.entries.flatMap(({ before = '', after = '' }) => [before, after]);
    return { fieldHistory: history, phrases: recorder.phrases.entries(values) };
  }
  const trace = recorder.events;
  const {
    vocabulary: _,
    picture: __,
    unbegun: ___,
    helperFiles: ____,
    ...hints
  } = { replicationScopes: lab.layers, ...lab.traceHints };
  const lines = recorder.lines && { lines: recorder.lines.recorded };
  return {
    ...lines,
    ...(history && { fieldHistory: history }),
    trace,
    states: [...states.changesSince(trace)],
    phrases: recorder.phrases.entries(),
    hints,
  };
}

/** Counts the behaviors in the record of a run that has ended. */
function behaviorsOf(
  world: World,
  behaviors: Behaviors | undefined,
  servers: readonly NodeId[],
  settings: CountedRun['settings'] = {},
): Pick<RunResult, 'behaviors'> {
  if (behaviors === undefined || world.facts === undefined) return {};
  const { facts } = world.facts.record;
  const byKind = Map.groupBy(facts, ({ kind }) => kind);
  const of = ((kind) => byKind.get(kind) ?? []) as CountedRun['of'];
  const run = { facts, of, servers, settings, faults: Object.fromEntries(world.faults) };
  const counts = Object.entries(behaviors).map(([name, find]) => [name, find(run)] as const);
  return {
    behaviors: Object.fromEntries(
      counts.map(([name, found]) => [name, typeof found === 'object' ? found.length : Number(found ?? 0)]),
    ),
  };
}
