/* Goes back from a wrong value, file or disk key to whatever wrote it. */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, FailedRun, Finding } from '../../suite/explainer.ts';
import type { LostValue } from '../../suite/verdict.ts';
import { groupBy } from '../../trace/group-by.ts';
import type { Fact, Origin, Used } from '../../trace/record.ts';
import { methodOf } from '../calls.ts';
import { describeHolders, describeKeyChange, movesOf } from '../copies.ts';
import { factsOf, leadOf, type Facts } from '../facts.ts';
import { contains, fieldsOf, quoteBriefly } from '../values.ts';
import { asSentence, describeBatch, describeUse, noteAt, requestBehind, stepOf } from './step.ts';
import { say } from './words.ts';

/** Selects the steps of a history. */
export interface HistoryOptions {
  /** The value's name in sentences. Default: its text. */
  readonly name?: string | Sentence;
  readonly untilMs?: number;
  readonly only?: (fact: Fact<unknown>) => boolean;
  /** The most rows. */
  readonly most?: number;
}

/** A lab whose files aren't a device reports each operation on one as an observation with these fields. */
interface FileUse {
  readonly path: string;
  /** The file's new name. */
  readonly to?: string | undefined;
  readonly isRead?: boolean;
  /** What the node did, without a subject: `creates mr-0-1`. */
  readonly text: Sentence;
}

/** If a history is too long, the steps with the lowest rank stay. */
const RANK = { damage: 0, change: 1, read: 2, message: 3 };

interface Step {
  readonly fact: Fact<unknown> & Origin;
  readonly what: Sentence;
  readonly rank: number;
  /** Steps of one node, line and request share a row if this is equal. */
  readonly kind: string;
}

/**
 * Lists what wrote, moved, dropped and read something, with the line and the request behind each step.
 *
 * @param text a file's path, a disk key, or a text that occurs in every copy of a value and nowhere else.
 */
export function historyOf(run: Facts, text: string, options: HistoryOptions = {}): Finding[] {
  const { name = text, untilMs = Infinity, only = () => true, most = 6 } = options;
  const ofFile = fileSteps(run, text);
  const isFile = ofFile.length > 0;
  const steps = (isFile ? ofFile.reverse() : [...diskSteps(run, text, name), ...arrivals(run, text, name)])
    .filter(({ fact }) => fact.atMs <= untilMs && only(fact))
    .sort((a, b) => a.fact.atMs - b.fact.atMs || a.fact.event - b.fact.event);
  const keyOf = ({ fact, kind }: Step): string =>
    [kind, fact.node, fact.lines?.[0]?.id, requestBehind(run, fact)?.event].join();
  // The first step says where the thing came from, and the latest ones what happened to it.
  const [first, ...later] = groupBy(steps, keyOf);
  if (first === undefined) return [];
  const chosen = [first, ...later.reverse().sort(([a], [b]) => a.rank - b.rank)].slice(0, most);
  const factsIn = (same: readonly Step[]): Step['fact'][] => same.map(({ fact }) => fact);
  const rows = chosen.map((same) => stepOf(run, same[0].fact, same[0].what, factsIn(same)));
  const writes = chosen.filter(([{ rank }]) => isFile && rank <= RANK.change).flatMap(factsIn);
  return [{ evidence: [...assignmentsOf(run, writes), ...rows] }];
}

/** Quotes the replies that set the writers to work, since those name the task and the attempt. */
function assignmentsOf(run: Facts, writes: readonly Origin[]): Evidence[] {
  const replies = [...new Set(writes.map((write) => requestBehind(run, write)))].filter(
    (message) => message?.kind === 'returned',
  );
  return replies.slice(0, 2).map((at) => {
    const values = { node: at.node, from: at.call.to, method: methodOf(at.call) };
    return noteAt(at, asSentence(say('got reply', { ...values, value: quoteBriefly(at.reply.value) })));
  });
}

function pathsIn({ args }: Used): string[] {
  return fieldsOf(args).flatMap(([, value]) => (typeof value === 'string' ? value : []));
}

/** A call that changes two paths is a rename, so the file's history goes on under the other name. */
function fileSteps({ facts }: Facts, path: string): Step[] {
  const names = new Set([path]);
  return facts.toReversed().flatMap((fact): Step[] => {
    const noted: Partial<FileUse> = (fact.kind === 'seen' && fact.seen) || {};
    const seen = noted.text === undefined ? {} : noted;
    const paths = fact.kind === 'used' ? pathsIn(fact) : [seen.path ?? [], seen.to ?? []].flat();
    if (!paths.some((one) => names.has(one))) return [];
    const isRefused = fact.kind === 'used' && fact.error !== undefined;
    const isWrite = fact.kind === 'used' ? fact.result === undefined && !isRefused : seen.isRead !== true;
    if (isWrite) for (const other of paths) names.add(other);
    const what =
      fact.kind === 'used' ? describeUse(fact) : say('noted', { node: fact.node, what: seen.text ?? '' });
    const kind = fact.kind === 'used' ? [fact.name, paths, fact.error].join() : String(what);
    return [{ fact, what, rank: isWrite ? RANK.change : isRefused ? RANK.damage : RANK.read, kind }];
  });
}

function diskSteps(run: Facts, text: string, name: string | Sentence): Step[] {
  const whole = factsOf(run, 'wrote').filter(({ entries, lostMs }) =>
    lostMs === undefined ? entries.some(([key]) => key === text) : contains(entries, text),
  );
  const moves = movesOf(run, text).filter(({ write }) => !whole.includes(write));
  const firstDrop = moves.find(({ isDrop }) => isDrop);
  return [
    ...whole.map((fact) => {
      const rank = fact.lostMs === undefined ? RANK.change : RANK.damage;
      return { fact, what: describeBatch(fact), rank, kind: String(fact.event) };
    }),
    ...moves.map((move) => {
      const rank = move === firstDrop ? RANK.damage : move.isDrop ? RANK.change : RANK.read;
      return { fact: move.write, what: describeKeyChange(move, name), rank, kind: String(move.event) };
    }),
  ];
}

/** Returns the log entries that have a value, and the message that first brought it to each node. */
function arrivals({ facts }: Facts, text: string, value: string | Sentence): Step[] {
  const known = new Set<unknown>();
  return facts.flatMap((fact): Step[] => {
    if (fact.kind === 'applied' && !known.has(fact.index) && contains(fact.command, text)) {
      known.add(fact.index);
      const what = say('applied', { node: fact.node, value, index: fact.index });
      return [{ fact, what, rank: RANK.change, kind: String(fact.index) }];
    }
    if (known.has(fact.node) || (fact.kind !== 'received' && fact.kind !== 'returned')) return [];
    const message = fact.kind === 'received' ? fact.call : fact.reply;
    if ((fact.kind === 'returned' && !fact.isInTime) || !contains(message.value, text)) return [];
    known.add(fact.node);
    const values = { node: fact.node, value, from: message.node, method: methodOf(fact.call) };
    const what = say(fact.kind === 'received' ? 'got request' : 'got reply', values);
    return [{ fact, what, rank: RANK.message, kind: fact.kind }];
  });
}

/** Follows the value of a {@link LostValue} lead, and says which disks still have it. */
export function lostValue(run: FailedRun<unknown>): Finding[] {
  const lead = leadOf<LostValue>(run, 'lost');
  if (lead === undefined) return [];
  const { text, name = text } = lead;
  const moves = movesOf(run, text);
  const history = historyOf(run, text, { name, most: 4 });
  return moves.length === 0 ? history : [...history, { evidence: [describeHolders(moves, name)] }];
}
