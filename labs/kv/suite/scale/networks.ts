import type { NodeId } from '@lockstep/api';
import { compose, labrpc } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';

/** A reliable network, except for what `refine` does to the requests of one client. */
function forRequests(client: NodeId, name: string, refine: NetworkModel['request']): NetworkModel {
  return compose(labrpc({ longDelays: true }), {
    name,
    request(fate, draw) {
      if (draw.from === client) refine(fate, draw);
    },
    reply() {},
    unreachable: () => undefined,
  });
}

/** Delivers each request of a client again after `ms`. */
export function lateCopies(client: NodeId, ms: number): NetworkModel {
  const name = `requests of ${client} again after ${ms} ms`;
  const model = forRequests(client, name, (fate) => {
    fate.copies.push(fate.delayUs + 1000 * ms);
  });
  return { ...model, copyEffects: [name] };
}

/** Silently drops a client's requests of at least `bytes`. */
export function dropsLarge(client: NodeId, bytes: number): NetworkModel {
  return forRequests(client, `requests of ${client} lost from ${bytes} bytes`, (fate, draw) => {
    if (draw.bytes >= bytes) fate.lost = true;
  });
}
