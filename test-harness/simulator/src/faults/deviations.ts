import type { NetworkModel } from './network-model.ts';

/**
 * A network with a small, finite set of faults. Each message arrives on time, arrives late by one of `delaysMs`, or
 * is lost. A draw of 0 means that the message is on time. Exploration changes these draws one message at a time.
 */
export function deviations(delaysMs: readonly number[]): NetworkModel {
  const refine: NetworkModel['request'] = (fate, draw) => {
    const choice = draw.below('deviation', delaysMs.length + 2);
    if (choice === 0) return;
    const delayMs = delaysMs[choice - 1];
    if (delayMs === undefined) fate.lost = true;
    else fate.delayUs += Math.round(delayMs * 1000);
  };
  return {
    name: `deviations(late by ${delaysMs.join(' or ')} ms, lost)`,
    request: refine,
    reply: refine,
    unreachable: () => undefined,
  };
}
