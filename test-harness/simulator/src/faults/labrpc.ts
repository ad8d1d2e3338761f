import { msg } from '@lockstep/sentences';
import type { NetworkModel } from './network-model.ts';

/** The options of the course's network. */
export interface LabrpcOptions {
  /** Requests wait 0-26 ms and are lost with probability 0.1; replies are lost with probability 0.1. */
  readonly unreliable?: boolean;
  /** Calls to an unreachable node take up to 7 s to fail, instead of up to 100 ms. */
  readonly longDelays?: boolean;
  /** Two out of three replies are delayed by 200-2200 ms. */
  readonly longReordering?: boolean;
}

/**
 * The network of the course's own tests, with the same parameters. A caller learns of a lost message immediately,
 * nothing is duplicated, and only delays reorder messages. Unlike in the course, every message takes 50-150 µs.
 */
export function labrpc(options: LabrpcOptions = {}): NetworkModel {
  const { unreliable = false, longDelays = false, longReordering = false } = options;
  const switches = Object.entries({ unreliable, longDelays, longReordering }).filter(([, on]) => on);
  return {
    name: `labrpc(${switches.map(([name]) => name).join(', ') || 'reliable'})`,
    effects: [
      ...(unreliable
        ? [msg`messages are lost with probability ${0.1}`, 'requests are delayed by up to 26 ms']
        : []),
      ...(longDelays ? ['calls to unreachable nodes take up to 7 s to fail'] : []),
      ...(longReordering ? ['two out of three replies are delayed by 200 to 2200 ms'] : []),
    ],
    request(fate, draw) {
      if (!unreliable) return;
      fate.delayUs += draw.below('jitter', 27) * 1000;
      if (draw.chance('loss', 0.1)) {
        fate.lost = true;
        fate.failAfterUs = fate.delayUs;
      }
    },
    reply(fate, draw) {
      if (unreliable && draw.chance('loss', 0.1)) {
        fate.lost = true;
        fate.failAfterUs = fate.delayUs;
        return;
      }
      if (!longReordering || !draw.chance('reorder', 600 / 900)) return;
      // The upper bound is random too, which makes short delays more common.
      const bound = 1 + draw.below('spare', 2000);
      fate.delayUs += (200 + draw.below('reorder-range', bound)) * 1000;
    },
    unreachable(draw) {
      return draw.below('dead-call', longDelays ? 7000 : 100) * 1000;
    },
  };
}
