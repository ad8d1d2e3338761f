import type { Host, NodeId } from '@lockstep/api';
import { CALL } from './messages.ts';
import type { DynamoRpc } from './messages.ts';
import type { Store } from './store.ts';

/** The maximum number of keys in one message. */
const KEYS_PER_MESSAGE = 50;

/**
 * Sends a peer our copies of these keys, and merges in its copies. Writes, hinted handoff and anti-entropy all move
 * data this way. It sends whole states, and merging a state twice changes nothing, so a caller can always retry.
 */
export async function exchangeWith(
  host: Host,
  store: Store,
  id: NodeId,
  keys: readonly string[],
): Promise<void> {
  for (let start = 0; start < keys.length; start += KEYS_PER_MESSAGE) {
    const batch = keys.slice(start, start + KEYS_PER_MESSAGE);
    const ours = await store.readAll(batch);
    const theirs = await host.peer<DynamoRpc>(id).exchange(ours, CALL);
    await store.learn(theirs);
    for (const copy of ours) store.acknowledge(copy, id);
  }
}
