import type { NodeId } from '@lockstep/api';
import type { TraceEvent } from '../../../trace/event.ts';
import { say } from '../../../trace/words.ts';
import { firstOfEach, type Clue, type Story } from '../story.ts';
import { messageOf } from '../../../trace/works.ts';

/** How many messages we examine before an exception, and how many kinds of message we show. */
const RECENT_MESSAGES = 10;
const MAX_KINDS = 2;

/** Returns the first exception that a handler threw since the node's last boot. */
export function firstThrowOn(trace: readonly TraceEvent[], node: NodeId): TraceEvent | undefined {
  const own = trace.filter((event) => event.node === node);
  const boot = own.findLastIndex(({ kind }) => kind === 'boot');
  return own.slice(boot + 1).find(({ kind }) => kind === 'threw');
}

/** Finds the failing node's first exception, and the messages just before it, which may have damaged its state. */
export function* firstThrow({ violation: { node }, trace, works }: Story): Iterable<Clue> {
  const thrown = works.of(node === undefined ? undefined : firstThrowOn(trace, node)?.sequence);
  if (thrown === undefined) return;
  const deliveries = works
    .ofNode(node)
    .filter((work) => work.opener.sequence < thrown.opener.sequence && messageOf(work) !== undefined);
  for (const work of [thrown, ...firstOfEach(deliveries.slice(-RECENT_MESSAGES).reverse(), MAX_KINDS)]) {
    const original = deliveries.find(({ opener }) => opener.message === work.opener.message) ?? work;
    const at = (original.opener.atUs / 1000).toFixed(1);
    const clue = { work, worth: work === thrown ? 1 : 0.8 };
    yield original === work ? clue : { ...clue, says: say('duplicate of', { at }) };
  }
}
