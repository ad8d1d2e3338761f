import { formatMs } from '@lockstep/test-harness/suite';
import type { Judge } from '@lockstep/test-harness/suite';
import type { Seen } from '../src/seen.ts';
import { broken, type Property } from '../src/words.ts';

/** Retries during an outage don't add up to this many attempts per reduce task. */
const FUTILE_ATTEMPTS = 100;

/**
 * Creates an advisory judge that reports when reduce tasks keep starting over and no other work gets done. Otherwise,
 * such a loop could exhaust the run's event budget before the script times out and explains the failure.
 */
export function reduceAttempts(): Judge<Seen> {
  let attempts = 0;
  let lastWork = { attempts, atMs: 0 };
  return {
    property: 'reduce attempts' satisfies Property,
    advisory: true,
    observe(seen, { node = '', atMs }) {
      if (seen.kind === 'mapping' || seen.kind === 'reducing') lastWork = { attempts, atMs };
      if (seen.kind !== 'progressed') return undefined;
      const { reduce } = seen.progress;
      // The count starts from zero in a new job, and when the coordinator restarts.
      if (reduce.attempts < attempts) lastWork = { attempts: 0, atMs };
      attempts = reduce.attempts;
      const count = attempts - lastWork.attempts;
      if (count <= FUTILE_ATTEMPTS * reduce.total) return undefined;
      return broken('reduce attempts/futile', { count, since: formatMs(lastWork.atMs) }, { node });
    },
  };
}
