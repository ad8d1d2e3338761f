import type { NodeId } from '@lockstep/api';
import { Sentence } from '@lockstep/sentences';
import type { Behaviors, CountedRun } from '../suite/behaviors.ts';
import type { RunResult } from '../suite/run.ts';
import type { Lab } from '../suite/types.ts';
import { groupBy } from '../trace/group-by.ts';
import { isCodeFree } from './code-free.ts';
import { previewOf } from './host.ts';
import { reworded } from './reworded.ts';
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
  const shown = isPlain || isCodeFree(value, isProxy) ? value : previewOf(value, isProxy);
  facts?.shown(node, name, shown);
  states?.set(node, name, reworded(shown, vocabulary), reworded(news, vocabulary));
}

/** Returns the fields of a result that only a recorded run has. */
export function recordingOf(
  { recorder, states }: World,
  lab: Lab,
): Pick<RunResult, 'trace' | 'states' | 'phrases' | 'hints' | 'lines'> {
  if (recorder === undefined || states === undefined) return {};
  const trace = recorder.events;
  const {
    vocabulary: _,
    picture: __,
    unbegun: ___,
    ...hints
  } = { replicationScopes: lab.layers, ...lab.traceHints };
  const lines = recorder.lines && { lines: recorder.lines.recorded };
  return {
    ...lines,
    trace,
    states: [...states.changesSince(trace)],
    phrases: recorder.phrases.entries(),
    hints,
  };
}

/** Counts the behaviors in the record of a run that has ended. */
export function behaviorsOf(
  world: World,
  behaviors: Behaviors | undefined,
  servers: readonly NodeId[],
  settings: CountedRun['settings'] = {},
): Pick<RunResult, 'behaviors'> {
  if (behaviors === undefined || world.facts === undefined) return {};
  const { facts } = world.facts.record;
  const byKind = new Map(groupBy(facts, ({ kind }) => kind).map((group) => [group[0].kind, group]));
  const of = ((kind) => byKind.get(kind) ?? []) as CountedRun['of'];
  const run = { facts, of, servers, settings, faults: Object.fromEntries(world.faults) };
  const counts = Object.entries(behaviors).map(([name, find]) => [name, find(run)] as const);
  return {
    behaviors: Object.fromEntries(
      counts.map(([name, found]) => [name, typeof found === 'object' ? found.length : Number(found ?? 0)]),
    ),
  };
}
