import { factsOf, slowRequest, type Explainer, type Timed } from '@lockstep/test-harness/explain';
import type { Seen } from '../src/seen.ts';

/** Times a client's packet until the guest's next packet goes out. The timed clients send one request at a time. */
export const slowAnswer: Explainer<Seen> = slowRequest<Seen>((run) => {
  const timed: Timed[] = [];
  let fromMs: number | undefined;
  for (const fact of factsOf(run, 'seen')) {
    const { kind } = fact.seen;
    if (kind === 'called') fromMs = fact.atMs;
    if (kind === 'delivered') fromMs ??= fact.atMs;
    if (kind !== 'sent' || fromMs === undefined) continue;
    timed.push({ fromMs, end: fact });
    fromMs = undefined;
  }
  return timed;
});
