import type { Phrase, Value } from '@lockstep/sentences';
import { cutPhrase, isPhrase } from '../trace/bounded.ts';
import type { TraceEvent } from '../trace/event.ts';
import { upgradeEvent } from './upgrade-event.ts';
import type { PhraseOfText } from '../trace/phrases.ts';

/** The revision of the files that this version writes. */
export const REVISION = 2;

/**
 * In release eecf59b6, a phrase gained a level of nesting each time its text was repeated, so old phrases can be very
 * deep.
 */
export const MAX_OLD_DEPTH = 200;

/** The parts of a failure file that differ between revisions. */
interface Revised {
  readonly revision?: typeof REVISION;
  readonly phrases?: readonly PhraseOfText[];
  readonly trace: { readonly events: readonly TraceEvent[] } | null;
}

/**
 * Upgrades a failure file from one of the first three releases, so that it displays and replays like a current one.
 */
export function upgradeFailure<Failure extends Revised>(failure: Failure): Failure {
  if (failure.revision === REVISION) return failure;
  const { trace } = failure;
  const phrases = new Map(failure.phrases?.map(([text, phrase]) => [text, flattened(phrase)]));
  return {
    ...failure,
    revision: REVISION,
    ...(failure.phrases === undefined ? {} : { phrases: [...phrases] }),
    trace: trace && {
      ...trace,
      events: trace.events.map((event) => upgradeEvent(event, phrases.get(event.text))),
    },
  };
}

function flattened(phrase: Phrase): Phrase {
  return cutPhrase(withoutListsOfOne(phrase));
}

function withoutListsOfOne({ id, values }: Phrase): Phrase {
  const parts: unknown = values['parts'];
  const isList = id === 'trace/one by one' || id === 'trace/at once';
  const only: unknown = isList && Array.isArray(parts) && parts.length === 1 ? parts[0] : undefined;
  if (isPhrase(only)) return withoutListsOfOne(only);
  const inner = (value: Value): Value =>
    typeof value !== 'object' ? value : isPhrase(value) ? withoutListsOfOne(value) : value.map(inner);
  return { id, values: Object.fromEntries(Object.entries(values).map(([name, one]) => [name, inner(one)])) };
}
