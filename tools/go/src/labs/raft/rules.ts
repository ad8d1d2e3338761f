import { msg } from '@lockstep/sentences';
import { FOR_A_STEP, rulesFrom, type Rules } from '../../rules.ts';

const listed = rulesFrom('raft', [
  { use: 'counts', needs: 'elect', tests: '0/three-servers A/initial-election A/re-election' },
  { use: 'counts', needs: 'elect', since: 2021, tests: 'A/many-elections' },
  {
    use: 'counts',
    needs: 'commit',
    tests: 'B/basic-agree B/fail-agree B/concurrent-starts B/backup B/fail-no-agree B/rejoin B/count',
  },
  { use: 'counts', needs: 'commit', since: 2020, tests: 'B/rpc-bytes' },
  // MIT added these two during the course of 2022, so not all copies of that year have them.
  { use: 'counts', needs: 'commit', since: 2023, tests: 'B/follower-failure B/leader-failure' },
  {
    use: 'counts',
    needs: 'persist',
    tests: `C/persist-1 C/persist-2 C/persist-3 C/unreliable-agree C/figure-8 C/figure-8-unreliable C/reliable-churn
      C/unreliable-churn`,
  },
  {
    use: 'counts',
    needs: 'snapshot',
    tests: `D/snapshot-basic D/snapshot-install D/snapshot-install-unreliable D/snapshot-install-crash
      D/snapshot-install-unreliable-crash`,
  },
  { use: 'counts', needs: 'snapshot', since: 2022, tests: 'D/snapshot-all-crash' },
  { use: 'counts', needs: 'snapshot', since: 2023, tests: 'D/snapshot-init' },

  // Figure 2 promises safety under any faults, but MIT sets no limit on time or cost under the faults of these tests.
  {
    use: 'safety',
    needs: 'elect',
    tests: `A/leader-crash A/stale-replies A/no-majority A/two-candidates A/replaced-leader A/patient-voters
      A/old-candidate scenario/election`,
  },
  {
    use: 'safety',
    needs: 'commit',
    tests: `B/outdated-candidate B/latency B/slow-replies B/same-length B/lost-request B/partition-worlds
      B/stale-tail B/late-request B/repair-point B/commit-worlds B/quiet-worlds scenario/agreement`,
  },
  {
    use: 'safety',
    needs: 'persist',
    tests: `C/persist-vote E/own-entry E/vote-reply E/truncation E/lost-writes E/vote-and-term
      E/log-in-pieces E/own-vote E/copied-requests E/one-voter E/earlier-leadership E/slow-boot E/plain-commands
      E/figure-8-exact E/cut-broadcast E/paused-leader E/even-cluster E/first-entry E/deaf-candidate E/stale-leader
      E/later-term E/last-entry E/late-answers E/replaced-end E/sent-again E/swarm E/write-costs E/prompt E/busy-costs
      E/worlds E/succession-worlds E/disk-worlds E/repair-worlds search/repair-worlds search/worlds
      search/succession-worlds search/disk-worlds search/events C/overlapping-writes E/single-fault-worlds
      E/round-worlds C/vote-after-term C/slow-disk C/learned-term C/kept-term E/leads-twice C/minority-entry
      C/quiet-worlds E/quiet-worlds`,
  },
  {
    use: 'safety',
    needs: 'snapshot',
    tests: `E/snapshot-in-pieces E/late-snapshots E/old-snapshot E/snapshot-worlds
      E/uneven-snapshot-worlds E/snapshot-fault-worlds search/snapshot-worlds scenario/snapshot-installation
      E/snapshot-round-worlds E/overtaken-snapshot D/quiet-worlds`,
  },
  {
    use: 'skipped',
    why: "MIT's lab doesn't ask for a cluster of one, for reads, or for logs and outages of this size.",
    tests: `0/one-server B/lone-leader E/single-server E/scale-worlds E/large-snapshot-worlds E/outage-worlds
      E/cluster-worlds E/small-cluster-worlds search/scale-worlds search/large-snapshot-worlds search/outage-worlds
      search/cluster-worlds search/small-cluster-worlds`,
  },
  { use: 'skipped', why: "Go's `time.Now` keeps running across a restart.", tests: 'E/clock-worlds' },
  {
    use: 'skipped',
    why: FOR_A_STEP,
    tests: `A/election-worlds B/divergence-worlds C/restart-worlds C/takeover-worlds D/torn-snapshot
      D/repeated-snapshot`,
  },
]);

/** How the Raft lab's tests apply to each year. */
export const rules: Rules = (test, year) => {
  const rule = listed(test, year);
  return rule.use !== 'skipped' && rule.needs === 'snapshot' && !year.hasSnapshots
    ? { use: 'skipped', why: msg`The Raft lab of ${year.name} has no interface for snapshots.` }
    : rule;
};
