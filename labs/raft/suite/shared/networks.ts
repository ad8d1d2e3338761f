import { msg, type Text } from '@lockstep/sentences';
import type { NodeId } from '@lockstep/api';
import { compose, labrpc, uniformDelay } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';

/*
 * The course's Raft tests all use long delays: a call to an unreachable server takes up to seven seconds to fail.
 * This catches code that waits for one peer before it calls the next.
 */

/** Nothing is lost. */
export const reliable = (): NetworkModel => labrpc({ longDelays: true });

/** Drops 10% of requests and replies, and delays the rest by up to 26 ms. */
export const unreliable = (): NetworkModel => labrpc({ unreliable: true, longDelays: true });

/** Also delays two out of three replies by 200 to 2200 ms. */
export const reordering = (): NetworkModel =>
  labrpc({ unreliable: true, longDelays: true, longReordering: true });

/**
 * The latency is high enough for several servers to time out before the first vote request arrives. It is still far
 * below any usable election timeout.
 */
export const distant = (): NetworkModel => compose(reliable(), uniformDelay(25, 25));

/** Selects the replies to delay. By default, all replies are delayed. */
interface Late {
  readonly by?: NodeId | undefined;
  readonly to?: NodeId | undefined;
}

function describeLate(ms: number, { by, to }: Late): Text {
  if (by === undefined) return msg`replies from any server to ${to ?? 'any server'} are delayed by ${ms} ms`;
  if (to === undefined) return msg`replies from ${by} to any server are delayed by ${ms} ms`;
  return msg`replies from ${by} to ${to} are delayed by ${ms} ms`;
}

/** Delivers requests promptly, and delays the selected replies by `ms`. */
export function lateReplies(ms: number, { by, to }: Late): NetworkModel {
  const prompt = reliable();
  return {
    ...prompt,
    name: `replies of ${by ?? 'all'} to ${to ?? 'all'} after ${ms} ms`,
    effects: [describeLate(ms, { by, to })],
    reply(fate, draw) {
      prompt.reply(fate, draw);
      const isLate = (by === undefined || draw.from === by) && (to === undefined || draw.to === to);
      if (isLate) fate.delayUs += ms * 1000;
    },
  };
}

/** Delivers every request to `node` a second time, `afterMs` later. */
export function echoing(node: NodeId, afterMs: number): NetworkModel {
  const prompt = reliable();
  return {
    ...prompt,
    name: `requests to ${node} come again after ${afterMs} ms`,
    effects: [msg`every request to ${node} arrives again ${afterMs} ms later`],
    request(fate, draw) {
      prompt.request(fate, draw);
      if (draw.to === node) fate.copies.push(fate.delayUs + afterMs * 1000);
    },
  };
}

/** Delivers each request from one server to another again at each of these times, in ms after the first delivery. */
export function repeating(from: NodeId, to: NodeId, afterMs: readonly number[]): NetworkModel {
  const prompt = reliable();
  return {
    ...prompt,
    name: `requests of ${from} to ${to} come again ${afterMs.length} times`,
    request(fate, draw) {
      prompt.request(fate, draw);
      if (draw.from !== from || draw.to !== to) return;
      for (const ms of afterMs) fate.copies.push(fate.delayUs + ms * 1000);
    },
  };
}

/** Behaves like {@link reliable}, and reports the size of each message to `node`. */
export function counting(node: NodeId, count: (bytes: number) => void): NetworkModel {
  const prompt = reliable();
  return {
    ...prompt,
    request(fate, draw) {
      prompt.request(fate, draw);
      if (draw.to === node) count(draw.bytes);
    },
    reply(fate, draw) {
      prompt.reply(fate, draw);
      if (draw.to === node) count(draw.bytes);
    },
  };
}

/** Drops requests to `node` that are larger than `bytes`. The call fails after `afterMs`. */
export function losingLarge(node: NodeId, bytes: number, afterMs = 100): NetworkModel {
  const prompt = reliable();
  return {
    ...prompt,
    name: `requests to ${node} of more than ${bytes} bytes get lost`,
    effects: [msg`requests to ${node} are lost if they exceed ${bytes} bytes`],
    request(fate, draw) {
      prompt.request(fate, draw);
      if (draw.to !== node || draw.bytes <= bytes) return;
      fate.lost = true;
      fate.failAfterUs = afterMs * 1000;
    },
  };
}

/** Delays requests to `node` that are larger than `bytes` by `ms`, so that smaller ones overtake them. */
export function overtakingLarge(node: NodeId, bytes: number, ms: number): NetworkModel {
  const prompt = reliable();
  return {
    ...prompt,
    name: `requests to ${node} of more than ${bytes} bytes take ${ms} ms`,
    effects: [msg`requests to ${node} are delayed by ${ms} ms if they exceed ${bytes} bytes`],
    request(fate, draw) {
      prompt.request(fate, draw);
      if (draw.to === node && draw.bytes > bytes) fate.delayUs += ms * 1000;
    },
  };
}

/** Drops new requests between these servers and the others. Unlike a partition, it lets replies in flight arrive. */
export function noRequestsAcross(nodes: readonly NodeId[]): NetworkModel {
  return {
    name: `requests between ${nodes.join(' ')} and the others get lost`,
    effects: [msg`no requests pass between the group of ${nodes.join(', ')} and the other servers`],
    request(fate, draw) {
      if (nodes.includes(draw.from) !== nodes.includes(draw.to)) fate.lost = true;
    },
    reply: () => undefined,
    unreachable: () => undefined,
  };
}
