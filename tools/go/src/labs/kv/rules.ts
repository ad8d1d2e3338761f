import { msg } from '@lockstep/sentences';
import { FOR_A_STEP, rulesFrom, type Rules } from '../../rules.ts';
import { isOfRsm } from './rsm/tests.ts';
import { isSingle, rules as singleRules } from './single/rules.ts';

const listed = rulesFrom('kv', [
  // MIT has a test with the same faults. MIT's limits apply, and ours are advice.
  {
    use: 'counts',
    needs: 'persist',
    tests: `B/basic B/unreliable B/partitions-one-client B/partitions B/power-failure B/power-failure-unreliable
      B/power-failure-partitions B/leader-failure B/minority`,
  },
  {
    use: 'counts',
    needs: 'snapshot',
    tests: 'C/snapshot-size C/recover C/unreliable C/unreliable-recover C/everything',
  },
  {
    use: 'counts',
    needs: 'snapshot',
    hidesSituations: true,
    tests: 'C/lagging-server',
    text: {
      title: 'A server that missed everything',
      about:
        'One server is disconnected while the others compact their logs, so it must catch up from a ' +
        "snapshot. The test repeats this with a snapshot of 50 kB, which must not become part of Raft's state.",
    },
  },
  { use: 'counts', needs: 'persist', since: 2021, tests: 'B/speed' },
  { use: 'counts', needs: 'snapshot', since: 2021, tests: 'C/speed' },

  // MIT demands linearizability under any faults, but lets a clerk wait for a leader that's cut off.
  {
    use: 'safety',
    needs: 'persist',
    tests: `B/leadership-lost B/deposed-leader B/leads-again B/inherited-requests B/worlds B/pair-worlds
      B/quiet-worlds search/worlds`,
  },
  { use: 'safety', needs: 'snapshot', tests: 'C/worlds C/single-fault-worlds C/quiet-worlds' },
  {
    use: 'safety',
    needs: 'snapshot',
    hidesSituations: true,
    tests: 'C/sessions C/snapshot-values C/transition-worlds',
  },
  {
    use: 'skipped',
    why: "MIT's network never duplicates a request, and solutions may rely on that.",
    tests: 'B/copied-requests B/round-worlds C/late-copies',
  },
  {
    use: 'skipped',
    why: "MIT's kvraft doesn't have to batch requests, forget clerks, or work at these sizes.",
    tests: `B/messages B/scale-worlds B/backlog-worlds B/power-failure-one-server
      C/past-clients C/forgotten-clients C/remembered-clients
      C/forgotten-newcomer C/reading-client C/scale-worlds search/scale-worlds`,
  },
  {
    use: 'skipped',
    why: "MIT's tests measure the size of snapshots, not their number.",
    tests: 'C/snapshot-count C/no-snapshots',
  },
  {
    use: 'skipped',
    why: "MIT's tests never delay the entries that Raft applies.",
    tests: 'B/replayed-request B/replaced-entries',
  },
  { use: 'skipped', why: "Go's `time.Now` keeps running across a restart.", tests: 'B/clock-worlds' },
  { use: 'skipped', why: "MIT's clerk may wait for a leader that is cut off.", tests: 'B/minority-worlds' },
  { use: 'skipped', why: FOR_A_STEP, tests: 'B/retry-worlds' },
]);

/** How the key/value lab's tests apply to each year. */
export const rules: Rules = (test, year) => {
  if (isSingle(test)) return singleRules(test, year);
  if (isOfRsm(test))
    return year.hasVersions
      ? { use: 'counts', needs: 'commit' }
      : { use: 'skipped', why: "MIT's course has an rsm only from 2025." };
  if (/^kv\/(?:D\/|search\/(?:index|lease)-)/.test(test))
    return {
      use: 'skipped',
      why: "MIT's kvraft has no reads that bypass the log.",
    };
  const rule = listed(test, year);
  return rule.use === 'safety' && test.endsWith('/speed')
    ? { use: 'skipped', why: msg`The key/value lab of ${year.name} has no speed test.` }
    : rule;
};
