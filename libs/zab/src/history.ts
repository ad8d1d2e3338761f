import type { NodeId } from '@lockstep/api';
import type { Journal } from '@lockstep/consensus';
import type { Difference, HistoryOutline, Outline, Transaction } from './messages.ts';

/** A server's promises, called f.p and f.a in the paper. */
export interface Epochs {
  /** The latest accepted epoch. The server won't follow a leader from an earlier one. */
  readonly accepted: number;
  /** The only leader that the server will follow in that epoch, once it has promised one. */
  readonly leader?: NodeId;
  /** The epoch of the last leader that the server synchronized with. */
  readonly current: number;
}

/** One server's history: a sequence of transactions without gaps. */
export type History = Journal<Epochs, Transaction>;

/** Returns the epoch of the transaction at a position. */
function epochAt(history: History, position: number): number | undefined {
  return position === history.base.position ? history.base.term : history.at(position)?.[0];
}

/** Summarizes a history, so that another server can find where its own history diverges. */
export function outlineOf(history: History): Outline {
  const { base, end } = history;
  const outline: [epoch: number, last: number][] = [[base.term, base.position]];
  for (let position = base.position + 1; position <= end; position++) {
    const epoch = history.at(position)?.[0] ?? 0;
    const last = outline.at(-1);
    if (last?.[0] === epoch && outline.length > 1) last[1] = position;
    else outline.push([epoch, position]);
  }
  return outline;
}

/** Returns the last position up to which two histories match. If none is found, the result is before the base. */
export function lastShared(history: History, outline: Outline): number {
  let position = Math.min(outline.at(-1)?.[1] ?? 0, history.end);
  for (; position >= history.base.position; position--) {
    if (outline.find(([, last]) => position <= last)?.[0] === epochAt(history, position)) break;
  }
  return position;
}

/** Returns the data that another server is missing, given that its history matches ours up to position `shared`. */
export function differenceAfter(history: History, shared: number): Difference {
  const { base, snapshot } = history;
  const after = Math.max(shared, base.position);
  const rest = { after, transactions: history.runFrom(after + 1) };
  return snapshot === undefined || shared >= base.position ? rest : { snapshot, ...rest };
}

/** Applies a difference, so that this server's history matches the sender's. */
export function replaceBy(history: History, difference: Difference): void {
  history.cutAfter(difference.snapshot === undefined ? difference.after : history.base.position);
  extendBy(history, difference);
}

/** Appends the transactions that directly follow this history. The two histories must match up to that point. */
export function extendBy(history: History, { snapshot, after, transactions }: Difference): void {
  if (snapshot !== undefined && snapshot.position > history.end) history.install(snapshot);
  for (const [offset, transaction] of transactions.entries()) {
    const position = after + 1 + offset;
    if (position === history.end + 1) history.put(position, transaction);
  }
}

/** Phase 1: compares two histories by current epoch, then by last zxid. The more recent history is greater. */
export function compareHistories(a: HistoryOutline, b: HistoryOutline): number {
  if (a.currentEpoch !== b.currentEpoch) return a.currentEpoch - b.currentEpoch;
  const [[epochA = 0, lastA = 0] = [], [epochB = 0, lastB = 0] = []] = [a.outline.at(-1), b.outline.at(-1)];
  return epochA === epochB ? lastA - lastB : epochA - epochB;
}
