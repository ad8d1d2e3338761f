import type { NodeId } from '@lockstep/api';
import {
  deliveriesOf,
  describeMessage,
  factsOf,
  messageAt,
  methodOf,
  observationsOf,
  quote,
  restartOf,
} from '@lockstep/test-harness/explain';
import type { Evidence, Finding, Received, Returned } from '@lockstep/test-harness/explain';
import { show } from '../src/commands.ts';
import { isAbout } from '../src/words.ts';
import type { LogRun } from '../src/leads.ts';
import { isRejection } from './campaigns.ts';
import { say } from './words.ts';

/** Shows the message that made a server break a safety rule. If it applied an entry, shows where that came from. */
export function trigger(run: LogRun): Finding[] {
  const { kind, property, node = '' } = run.violation;
  if (kind !== 'safety' || property === 'contract') return [];
  const message = messageAt(run, node, run.endMs);
  const evidence = [handling(run, node, run.endMs)];
  if (
    message?.kind === 'returned' &&
    isAbout(run.violation, 'commitment needs a majority', 'election needs a majority')
  ) {
    const { value } = message.reply;
    const summary = say('miscounted', { node, from: message.call.to, reply: quote(value, 40) });
    return [{ summary: isRejection(value) ? summary : undefined, evidence }];
  }
  const bootMs = restartOf(run, node)?.atMs ?? 0;
  const events = observationsOf(run, 'restored').filter((one) => one.node === node && one.atMs >= bootMs);
  evidence.push(...describeOrigin(run, node, message));
  return evidence.some(Boolean) || events.length > 0 ? [{ evidence, events: events.slice(-1) }] : [];
}

/** Describes the message that a server was handling at this instant, and its reply. */
export function handling(run: LogRun, node: NodeId, atMs: number): Evidence | undefined {
  const at = messageAt(run, node, atMs);
  if (at === undefined) return undefined;
  const reply = factsOf(run, 'replied').findLast(({ received }) => received === at);
  const sentence = describeMessage(at);
  return {
    at,
    sentence: reply ? say('with its reply', { handling: sentence, reply: quote(reply.value) }) : sentence,
  };
}

/** Shows the snapshot just before a wrongly applied entry, and the last message that brought the entry. */
function describeOrigin(
  run: LogRun,
  node: NodeId,
  message: Received | Returned | undefined,
): (Evidence | undefined)[] {
  const index = run.violation.phrase?.values['index'];
  const applied = observationsOf(run, 'applied').findLast(
    (one) => one.node === node && one.atMs === run.endMs && one.seen.index === index,
  );
  const snapshot = [...observationsOf(run, 'compacted'), ...observationsOf(run, 'restored')].findLast(
    (one) => one.node === node && one.seen.index + 1 === index,
  );
  const { command = '' } = applied?.seen ?? {};
  const sources = applied === undefined ? [] : deliveriesOf(run, command, node);
  const source = sources.at(-1) === message ? undefined : sources.at(-1);
  const times = sources.length > 1 ? say('several times', { count: sources.length }) : '';
  const from = (source?.kind === 'returned' ? source.call.to : source?.call.node) ?? '';
  const values = { node, from, value: show(command), times };
  return [
    snapshot && {
      at: snapshot,
      sentence: say(`snapshot/${snapshot.seen.kind}`, { node, index: snapshot.seen.index }),
    },
    source && { at: source, sentence: say('brought', { ...values, method: methodOf(source.call) }) },
  ];
}
