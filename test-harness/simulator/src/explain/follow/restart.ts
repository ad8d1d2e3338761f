import type { Evidence, FailedRun, Finding } from '../../suite/explainer.ts';
import type { LostValue } from '../../suite/verdict.ts';
import type { Stamp, Wrote } from '../../trace/record.ts';
import { deliveriesOf, describeWrite } from '../copies.ts';
import { factsOf, leadOf, namedIn, restartAfter, restartOf } from '../facts.ts';
import { hasString } from '../store/data.ts';
import { contains, quote, quoteBriefly } from '../values.ts';
import { describeUse, noteAt } from './step.ts';
import { say } from './words.ts';

const MAX_READS = 3;

/**
 * Shows the crash that lost a write of the failing value or key. Without one, it shows the failing node's first restart
 * after it got that value, or else its last restart.
 */
export function relevantRestart(run: FailedRun<unknown>, findings: readonly Finding[]): Finding[] {
  const { node = '', kind } = run.violation;
  if (kind !== 'safety') return [];
  const text = leadOf<LostValue>(run, 'lost')?.text;
  const write = lostWrite(run, text, findings);
  const since = write ?? (text === undefined ? undefined : deliveriesOf(run, text, node).at(-1));
  const boot = (since && restartAfter(run, since)) ?? restartOf(run, node);
  const later = write && overtakerOf(run, write);
  const evidence = [
    write && noteAt(write, describeWrite(write)),
    later && noteAt(later, say('later write kept', { node: later.node, key: quote(later.entries[0]?.[0]) })),
  ];
  return [{ evidence }, ...(boot === undefined ? [] : describeBoot(run, boot, findings))];
}

/** Finds a write that a crash discarded. A value that the node has stored all the same isn't lost. */
function lostWrite(
  run: FailedRun<unknown>,
  text: string | undefined,
  findings: readonly Finding[],
): Wrote | undefined {
  const key = namedIn(run.violation, 'key');
  const isOfKey = ({ scope, entries }: Wrote): boolean =>
    typeof key === 'string' &&
    run.replicationScopes?.includes(scope) !== true &&
    entries.some(([name, value]) => name.split(/[/:.]/).includes(key) || hasString(value, key));
  const writes = factsOf(run, 'wrote');
  const ofValue = text === undefined ? [] : writes.filter(({ entries }) => contains(entries, text));
  const holders = new Set(ofValue.flatMap(({ node, lostMs }) => (lostMs === undefined ? node : [])));
  const lost = ofValue.filter(({ node }) => !holders.has(node));
  const ofKey = writes.filter((write) => write.lostMs !== undefined && isOfKey(write));
  // A disk that kept a later write is in a state that the code never had.
  const torn = ofKey.filter((write) => overtakerOf(run, write) !== undefined);
  // Any other write of the key is only a guess, which would distract from a known cause.
  const mayGuess = text === undefined && findings.every(({ summary }) => summary === undefined);
  const likely = [lost, torn, mayGuess ? ofKey : []].find((some) => some.length > 0) ?? [];
  return likely.findLast(({ node }) => node === run.violation.node) ?? likely.at(-1);
}

/** Returns a later write that survived the crash which discarded this one. */
function overtakerOf(run: FailedRun<unknown>, write: Wrote): Wrote | undefined {
  const writes = factsOf(run, 'wrote');
  const end = restartAfter(run, write)?.event ?? Infinity;
  return writes
    .slice(writes.indexOf(write))
    .find(
      ({ node, event, lostMs, entries }) =>
        node === write.node && event < end && lostMs === undefined && entries.length > 0,
    );
}

/** Shows a restart, and what the node read before it sent anything. */
function describeBoot(run: FailedRun<unknown>, boot: Stamp, findings: readonly Finding[]): Finding[] {
  const { node } = boot;
  const endMs = restartAfter(run, boot)?.atMs ?? Infinity;
  const isSince = (one: Stamp): boolean => one.node === node && one.atMs >= boot.atMs && one.atMs < endMs;
  const readyMs = [factsOf(run, 'sent'), factsOf(run, 'replied')].map(
    (all) => all.find(isSince)?.atMs ?? Infinity,
  );
  const isEarly = (one: Stamp): boolean => isSince(one) && one.atMs <= Math.min(...readyMs);
  const reads = factsOf(run, 'read').filter(isSince);
  const keys = reads.map(({ key, isPrefix }) => quote(isPrefix ? `${key}*` : key));
  const uses = factsOf(run, 'used').filter((use) => isEarly(use) && use.result !== undefined);
  const isShown = findings.some(({ evidence }) =>
    evidence?.some((one) => one && 'at' in one && one.at === boot),
  );
  const evidence: (Evidence | false)[] = [
    !isShown && { at: boot, sentence: say('restarted', { node }) },
    keys.length > 0 && {
      at: boot,
      line: findings.some(({ summary }) => summary !== undefined) ? undefined : reads[0]?.lines?.[0],
      sentence: say('read', {
        node,
        keys: keys.length > MAX_READS ? [...keys.slice(0, MAX_READS), '…'] : keys,
      }),
    },
    ...uses.slice(-MAX_READS).map((use) => ({
      at: use,
      sentence: say('read a device', { what: describeUse(use), result: quoteBriefly(use.result) }),
    })),
  ];
  return [{ evidence }];
}
