/** How a test applies to a solution of MIT's lab, and why. */
export interface Rule {
  /**
   * - `counts`: every failure costs the test's points.
   * - `safety`: a violation of a safety property or a panic costs them. Any other failure is advice.
   * - `skipped`: the test doesn't run, and the others share its points.
   */
  readonly use: 'counts' | 'safety' | 'skipped';
  readonly why: string;
}

/** Each rule with the ids of its tests, without `raft/`. */
const RULES: readonly (Rule & { readonly tests: string })[] = [
  {
    use: 'counts',
    why: 'MIT has the same test, with the same limits.',
    tests: `0/three-servers A/initial-election A/re-election A/many-elections B/basic-agree B/fail-agree
      B/concurrent-starts B/backup B/follower-failure B/leader-failure B/fail-no-agree B/rejoin B/rpc-bytes B/count
      C/persist-1 C/persist-2 C/persist-3 C/unreliable-agree C/figure-8 C/figure-8-unreliable C/reliable-churn
      C/unreliable-churn D/snapshot-basic D/snapshot-install D/snapshot-install-unreliable D/snapshot-install-crash
      D/snapshot-install-unreliable-crash D/snapshot-all-crash D/snapshot-init`,
  },
  {
    use: 'safety',
    why: "Figure 2 promises safety under any faults, but MIT sets no limit on time or cost under this test's faults.",
    tests: `B/outdated-candidate C/persist-vote E/follower-ack E/own-entry E/vote-reply E/truncation E/lost-writes
      E/vote-and-term E/log-in-pieces E/snapshot-in-pieces E/own-vote E/copied-requests E/one-voter
      E/earlier-leadership E/slow-boot E/plain-commands E/figure-8-exact E/cut-broadcast E/paused-leader
      E/even-cluster E/first-entry E/deaf-candidate E/stale-leader E/later-term E/last-entry E/late-answers
      E/late-snapshots E/old-snapshot E/conflicting-snapshot E/replaced-end E/sent-again E/swarm E/write-costs
      E/prompt E/busy-costs E/worlds E/snapshot-worlds E/succession-worlds E/disk-worlds E/repair-worlds
      search/repair-worlds search/worlds
      search/snapshot-worlds search/succession-worlds search/disk-worlds search/events scenario/election
      scenario/agreement scenario/snapshot-installation`,
  },
  {
    use: 'skipped',
    why: "MIT's lab doesn't ask for a cluster of one, for reads, or for logs and outages of this size.",
    tests: `0/one-server E/scale-worlds E/large-snapshot-worlds E/outage-worlds E/cluster-worlds
      E/small-cluster-worlds search/scale-worlds search/large-snapshot-worlds search/outage-worlds
      search/cluster-worlds search/small-cluster-worlds`,
  },
];

/** The same for the key/value lab, without `kv/`. */
const KV_RULES: typeof RULES = [
  {
    use: 'counts',
    why: "MIT has a test with the same faults. MIT's limits apply, and ours are advice.",
    tests: `B/basic B/unreliable B/partitions-one-client B/partitions B/power-failure B/power-failure-unreliable
      B/power-failure-partitions B/speed B/leader-failure B/minority C/lagging-server C/snapshot-size C/speed
      C/recover C/unreliable C/unreliable-recover C/everything`,
  },
  {
    use: 'safety',
    why: "MIT demands linearizability under any faults, but lets a clerk wait for a leader that's cut off.",
    tests: `B/leadership-lost B/deposed-leader B/leads-again B/inherited-requests B/worlds C/sessions
      C/snapshot-values C/worlds C/transition-worlds search/worlds`,
  },
  {
    use: 'skipped',
    why: "MIT's network never duplicates a request, and solutions may rely on that.",
    tests: 'B/copied-requests C/late-copies',
  },
  {
    use: 'skipped',
    why: "MIT's kvraft doesn't have to batch requests, forget clerks, or work at these sizes.",
    tests: `B/messages B/scale-worlds B/backlog-worlds C/past-clients C/forgotten-clients C/remembered-clients
      C/scale-worlds search/scale-worlds`,
  },
];

const BY_TEST = new Map<string, Rule>(
  Object.entries({ raft: RULES, kv: KV_RULES }).flatMap(([lab, rules]) =>
    rules.flatMap((rule) => rule.tests.split(/\s+/).map((id) => [`${lab}/${id}`, rule] as const)),
  ),
);

/** Returns the rule for one of the lab's own tests. A test that isn't in the table is skipped. */
export function ruleOf(test: string, edition?: string): Rule {
  if (/^kv\/(?:[0AD]\/|search\/(?:lone|index|lease)-)/.test(test))
    return {
      use: 'skipped',
      why: "MIT's kvraft always runs on Raft, and has no locks and no reads that bypass the log.",
    };
  if (edition === '2020' && /^kv\/.\/speed$/.test(test))
    return { use: 'skipped', why: 'The key/value lab of 2020 has no speed test.' };
  if (edition === '2020' && /^raft\/.*snapshot/.test(test))
    return { use: 'skipped', why: 'The Raft lab of 2020 has no interface for snapshots.' };
  return BY_TEST.get(test) ?? { use: 'skipped', why: "This test hasn't been compared with MIT's rules." };
}
