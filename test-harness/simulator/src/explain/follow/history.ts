/*
 * Goes back from a wrong value, file or disk key to whatever wrote it. For example, if an acknowledged value is gone,
 * the report shows the request that brought it to n2, the write that stored it, and the write that dropped it.
 */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, FailedRun, Finding } from '../../suite/explainer.ts';
import type { LostValue } from '../../suite/verdict.ts';
import { nonEmptyGroups } from '../../trace/groups.ts';
import type { Fact, Origin } from '../../trace/record.ts';
import { methodOf } from '../calls.ts';
import { describeHolders, movesOf } from '../copies.ts';
import { leadOf, type Facts } from '../facts.ts';
import { quoteBriefly } from '../values.ts';
import { arrivals, diskSteps, fileSteps, RANK, type Step } from './history-steps.ts';
import { asSentence, noteAt, requestBehind, stepOf } from './step.ts';
import { say } from './words.ts';

/** Two writers are enough to show that their attempts overlapped. */
const MAX_ASSIGNMENTS = 2;

/** Selects the steps of a history. */
export interface HistoryOptions {
  /** The value's name in sentences. Default: its text. */
  readonly name?: string | Sentence;
  readonly untilMs?: number;
  readonly only?: (fact: Fact<unknown>) => boolean;
  /** The most rows. */
  readonly most?: number;
}

/** The steps that share a row, in order. */
type Row = readonly [Step, ...Step[]];

/**
 * Lists what wrote, moved, dropped and read something, with the line and the request behind each step.
 *
 * @param text a file's path, a disk key, or a text that occurs in every copy of a value and nowhere else.
 */
export function historyOf(run: Facts, text: string, options: HistoryOptions = {}): Finding[] {
  const { name = text, untilMs = Infinity, only = () => true, most = 6 } = options;
  const stepsOfFile = fileSteps(run, text);
  const isFile = stepsOfFile.length > 0;
  const allSteps = isFile ? stepsOfFile : [...diskSteps(run, text, name), ...arrivals(run, text, name)];
  const steps = allSteps.filter(({ fact }) => fact.atMs <= untilMs && only(fact)).sort(byTime);
  if (steps.length === 0) return [];

  const rows = mostTelling(groupIntoRows(run, steps)).slice(0, most);
  const assignments = isFile ? assignmentsOf(run, writesIn(rows)) : [];
  return [{ evidence: [...assignments, ...rows.map((row) => describeRow(run, row))] }];
}

function byTime({ fact: a }: Step, { fact: b }: Step): number {
  return a.atMs - b.atMs || a.event - b.event;
}

/** A loop that appends to a file a hundred times gets one row. */
function groupIntoRows(run: Facts, steps: readonly Step[]): Row[] {
  return nonEmptyGroups(steps, ({ fact, kind }) => {
    const line = fact.lines?.[0];
    const request = requestBehind(run, fact);
    return [kind, fact.node, line?.id, request?.event].join();
  });
}

/** The first row says where the thing came from. The others follow by rank, and within a rank the latest is first. */
function mostTelling(rows: readonly Row[]): Row[] {
  const latestFirst = rows.slice(1).reverse();
  latestFirst.sort(([a], [b]) => a.rank - b.rank);
  return [...rows.slice(0, 1), ...latestFirst];
}

function describeRow(run: Facts, row: Row): Evidence {
  const [{ fact, what }] = row;
  return stepOf(run, fact, what, factsIn(row));
}

function writesIn(rows: readonly Row[]): Origin[] {
  return rows.filter(([{ rank }]) => rank <= RANK.change).flatMap(factsIn);
}

function factsIn(row: Row): Step['fact'][] {
  return row.map(({ fact }) => fact);
}

/** Quotes the replies that set the writers to work, since those name the task and the attempt. */
function assignmentsOf(run: Facts, writes: readonly Origin[]): Evidence[] {
  const messages = new Set(writes.map((write) => requestBehind(run, write)));
  const assignments = [...messages].filter((message) => message?.kind === 'returned');
  return assignments.slice(0, MAX_ASSIGNMENTS).map((assignment) => {
    const { node, call, reply } = assignment;
    const values = { node, from: call.to, method: methodOf(call), value: quoteBriefly(reply.value) };
    return noteAt(assignment, asSentence(say('got reply', values)));
  });
}

/** Follows the value of a {@link LostValue} lead, and says which disks still have it. */
export function lostValue(run: FailedRun<unknown>): Finding[] {
  const lead = leadOf<LostValue>(run, 'lost');
  if (lead === undefined) return [];
  const { text, name = text } = lead;
  const history = historyOf(run, text, { name, most: 4 });
  const moves = movesOf(run, text);
  // Without any move, the code may use an encoding that hides the value from us. So we can't say who has it.
  if (moves.length === 0) return history;
  return [...history, { evidence: [describeHolders(moves, name)] }];
}
