import type { KvEntry } from '@lockstep/api';
import type { NotLeader } from '@lockstep/rsm';
import type { KvMachine } from './machine.ts';
import type { Outcome, Pipelined, Read } from './messages.ts';

/*
 * A server's side of pipelines, which aren't part of the lab. Separate requests may take effect in any order, because
 * each is retried on its own. The requests of a pipeline travel in one message, and are retried together.
 */

/** A reply ends with the value that brings it to this length, so that long values don't hold up the leader. */
const REPLY_LENGTH = 1_048_576;

/** Reads the first key, and as many of the following ones as fit into a reply. */
export function readTogether(
  machine: KvMachine,
  key: string,
  keys: readonly string[],
): Pipelined<Read, KvEntry> {
  const entry = machine.get(key);
  const following: KvEntry[] = [];
  let { length } = entry.value;
  for (const other of keys) {
    if (length >= REPLY_LENGTH) break;
    const found = machine.get(other);
    following.push(found);
    length += found.value.length;
  }
  return { kind: 'entry', entry, following };
}

/**
 * Combines the results of commands that were submitted in one turn. Those commands are neighbours in this leader's
 * log, and a log applies a command only after all earlier ones from the same leader. So if the leader fails, a prefix
 * has taken effect, and a retry continues from there.
 */
export async function outcomesOf(
  first: Promise<Outcome | NotLeader>,
  others: readonly Promise<Outcome | NotLeader>[],
): Promise<Pipelined<Outcome, Outcome> | NotLeader> {
  const [outcome, ...results] = await Promise.all([first, ...others]);
  const following: Outcome[] = [];
  for (const result of results) {
    if (result.kind === 'elsewhere') break;
    following.push(result);
  }
  return outcome.kind === 'elsewhere' ? outcome : { ...outcome, following };
}
