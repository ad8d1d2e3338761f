/* What MIT's handout allows in a `kvsrv` of any year. */
import type { Behaviors } from '@lockstep/test-harness/suite';
import { calls, field, LOSSES, retries, type Call, type Run } from './shared.ts';

const isRead = ({ method, value }: Call): boolean => method === 'Get' || field(value, 'Op') === 'Get';
const writes = (run: Run): Call[] => calls(run, /./).filter((call) => !isRead(call));
const reads = (run: Run): Call[] => calls(run, /./).filter(isRead);
const losesReply = (call: Call): boolean => call.received !== undefined && call.returned === undefined;

/** Counts the times that ten calls in a row fail, all without arriving or all after arriving. */
function streaks(all: readonly Call[], hasArrived: boolean): number {
  const marks = all.map((call) => Number(call.returned === undefined && losesReply(call) === hasArrived));
  return marks.join('').match(/1{10,}/g)?.length ?? 0;
}

/** For each retry of an executed write, lists the writes that came in between. */
function overtakers(run: Run): Call[][] {
  const all = writes(run);
  return retries(all)
    .filter(([earlier]) => losesReply(earlier))
    .map(([earlier, retry]) => all.slice(all.indexOf(earlier) + 1, all.indexOf(retry)));
}

/** The list for both interfaces. */
export const SINGLE: Behaviors<unknown> = {
  ...LOSSES,
  'Ten requests of a write are lost in a row.': (run) => streaks(writes(run), false),
  'Ten replies to a write are lost in a row.': (run) => streaks(writes(run), true),
  'Ten requests of a Get are lost in a row.': (run) => streaks(reads(run), false),
  'Ten replies to a Get are lost in a row.': (run) => streaks(reads(run), true),
  'Another write comes between a write and its retry.': (run) =>
    overtakers(run).filter(({ length }) => length > 0),
};

/** What only a table of duplicates has to survive. */
export const WITH_TABLE: Behaviors<unknown> = {
  'A hundred writes come between a write and its retry.': (run) =>
    overtakers(run).filter(({ length }) => length >= 100),
};

const behaviors: Behaviors<unknown> = {
  ...SINGLE,
  'A Get of a missing key is retried.': (run) =>
    retries(reads(run)).filter(
      ([earlier, { reply }]) => earlier.returned === undefined && field(reply?.value, 'Err') === 'ErrNoKey',
    ),
  "The reply to a lock's Put is lost.": (run) =>
    writes(run).filter((call) => field(call.value, 'Key') === 'l' && losesReply(call)),
  "The request of a lock's Put is lost.": (run) =>
    writes(run).filter(({ value, received }) => field(value, 'Key') === 'l' && received === undefined),
};

export default { behaviors };
