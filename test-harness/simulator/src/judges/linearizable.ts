import { sizeOf } from '@lockstep/api';
import {
  check,
  explain,
  explainCondition,
  explainSameVersion,
  explainShortfall,
  explainSkew,
  explainSurplus,
  explainTornRead,
  explainTruncated,
  findLongestPrefix,
} from '@lockstep/linearizability';
import type { Clock, Model, Operation } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import type { Judge, Observation } from '../suite/types.ts';
import type { Occurrence, Violation } from '../suite/verdict.ts';
import { broken, say } from '../suite/words.ts';
import type { HistoryEvent } from './history.ts';

/** Limits the cost of an explanation, so that a failing run doesn't take much longer than a passing one. */
const STEPS_PER_QUESTION = 100;
/**
 * We look for a minimal contradiction only if operations × keys is at most this limit. For longer histories, we
 * report where the longest linearizable prefix ends.
 */
const MAX_EXPLAINED = 240;
/** The size limit in bytes for that search. It builds many states, so larger operations would exhaust memory. */
const MAX_EXPLAINED_BYTES = 65_536;

/** An operation that may not have returned yet. */
interface Recorded<Input, Output> {
  readonly client: string;
  readonly call: number;
  readonly input: Input;
  ret?: number;
  output?: Output;
}

/**
 * Checks at the end of a run that its operations are linearizable (Herlihy and Wing, 1990). The check has no time
 * limit, so the answer is never unknown. An operation that didn't return may or may not have taken effect.
 *
 * @param read converts an observation to a history event, or returns `undefined` to ignore it.
 */
export function linearizable<Seen extends Observation, State, Input, Output>(
  model: Model<State, Input, Output>,
  read: (seen: Seen) => HistoryEvent<Input, Output> | undefined,
): Judge<Seen> {
  const operations = new Map<string, Recorded<Input, Output>>();
  /** The place and time of each observation. The history is ordered by position, because times may be equal. */
  const moments: Occurrence[] = [];
  return {
    property: 'linearizability',
    observe(seen, { node, atMs }) {
      const event = read(seen);
      if (event === undefined) return undefined;
      const now = moments.push({ node, atMs });
      if (event.kind === 'call') {
        operations.set(event.id, { client: event.client, call: now, input: event.input });
        return undefined;
      }
      const operation = operations.get(event.id);
      if (operation !== undefined) Object.assign(operation, { ret: now, output: event.output });
      return undefined;
    },
    finish: () => judge(model, [...operations.values()], moments),
  };
}

function judge<State, Input, Output>(
  model: Model<State, Input, Output>,
  all: readonly Operation<Input, Output>[],
  moments: readonly Occurrence[],
): Violation | undefined {
  const verdict = check(model, all);
  if (verdict.verdict === 'linearizable') return undefined;
  if (verdict.verdict === 'unknown') throw new Error('the checker gave up even though it had no limit');
  const history = verdict.indexes.flatMap((index) => all[index] ?? []);
  // The explanation looks up the time of every event that it mentions, so collect those events here.
  const events = new Set<Occurrence>();
  const msAt: Clock = (moment) => {
    const event = moments[moment - 1];
    if (event !== undefined) events.add(event);
    return event?.atMs ?? 0;
  };
  const isSmall =
    history.length * verdict.partition.split(', ').length <= MAX_EXPLAINED && !history.some(isLarge);
  const inGeneral = (): Sentence | undefined =>
    isSmall
      ? explain(model, history, { stepsPerQuestion: STEPS_PER_QUESTION, msAt })?.phrase
      : findLongestPrefix(model, history, { msAt })?.phrase;
  const why =
    explainSurplus(model, history, { msAt }) ??
    explainShortfall(model, history, { msAt }) ??
    explainSkew(model, history, { msAt }) ??
    explainCondition(model, history, { msAt }) ??
    explainSameVersion(model, history, { msAt }) ??
    explainTornRead(model, history, { msAt }) ??
    explainTruncated(model, history, { msAt }) ??
    inGeneral() ??
    say('linearizability/no order', {});
  return broken('linearizability/broken', { key: verdict.partition, why }, { events: [...events] });
}

function isLarge({ input, output }: Operation<unknown, unknown>): boolean {
  try {
    return sizeOf([input, output]) > MAX_EXPLAINED_BYTES;
  } catch {
    // A lab's model may use operations that aren't plain data. They can't be measured.
    return false;
  }
}
