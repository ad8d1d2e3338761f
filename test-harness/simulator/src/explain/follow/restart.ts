import type { Evidence, FailedRun, Finding } from '../../suite/explainer.ts';
import type { Stamp } from '../../trace/record.ts';
import { factsOf, restartOf } from '../facts.ts';
import { quote, quoteBriefly } from '../values.ts';
import { describeUse } from './step.ts';
import { say } from './words.ts';

const MAX_READS = 3;

/** Shows the last restart of a node that has gone wrong, and what it read before it sent anything. */
export function lastRestart(run: FailedRun<unknown>, findings: readonly Finding[]): Finding[] {
  const { node = '', kind } = run.violation;
  const boot = kind === 'safety' ? restartOf(run, node) : undefined;
  if (boot === undefined) return [];
  const isSince = (one: Stamp): boolean => one.node === node && one.atMs >= boot.atMs;
  const readyMs = [factsOf(run, 'sent'), factsOf(run, 'replied')].map(
    (all) => all.find(isSince)?.atMs ?? Infinity,
  );
  const isEarly = (one: Stamp): boolean => isSince(one) && one.atMs <= Math.min(...readyMs);
  const keys = factsOf(run, 'read')
    .filter(isSince)
    .map(({ key, isPrefix }) => quote(isPrefix ? `${key}*` : key));
  const uses = factsOf(run, 'used').filter((use) => isEarly(use) && use.result !== undefined);
  const isShown = findings.some(({ evidence }) =>
    evidence?.some((one) => one && 'at' in one && one.at === boot),
  );
  const at = { node, atMs: boot.atMs };
  const evidence: (Evidence | false)[] = [
    !isShown && { at, sentence: say('restarted', { node }) },
    keys.length > 0 && {
      at,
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
