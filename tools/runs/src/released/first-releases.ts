/* The first four releases, each as a change to the one before. */
import type { Release, ReleasedLab } from './releases.ts';

/** Space-separated test names, by part. */
type TestNames = Readonly<Record<string, string>>;

/** How a release changed one lab. */
interface LabChanges extends Pick<ReleasedLab, 'runs'> {
  readonly added: TestNames;
  /** Earlier tests whose points went to a general test. */
  readonly replaced?: TestNames;
}

type ReleaseChanges = Readonly<Record<string, LabChanges>>;

/** The first tests of Paxos and Zab. */
const LOG_TESTS = {
  A: 'initial-election re-election many-elections later-term stale-leader deaf-candidate rivals',
  B:
    'basic-agree follower-failure leader-failure fail-agree fail-no-agree concurrent-starts ' +
    'rejoin overruled repeated order even-cluster one-voter first-entry',
  C:
    'persist-1 persist-2 persist-3 persist-vote follower-ack own-entry truncation ' +
    'lost-writes plain-commands cut-broadcast paused-leader',
  D:
    'snapshot-basic snapshot-install snapshot-install-unreliable snapshot-install-crash ' +
    'snapshot-all-crash late-snapshots snapshot-in-pieces',
  E:
    'unreliable-agree unreliable-churn duplicates swarm swarm-snapshots idle-costs count ' +
    'rpc-bytes costs write-costs catching-up busy-costs',
};

const LOG_SEARCHES = 'worlds snapshot-worlds succession-worlds disk-worlds events';

const CHANGES: readonly ReleaseChanges[] = [
  // de04aba
  {
    kv: {
      runs: {
        identity: 'node 20 a4b9318f02348187 a20fb3cf06323f73',
        reference: 'f9fbe154bc12291b7641effa25afbd2239ef909870fbac847f057caa5d8226e2',
      },
      added: {
        A:
          'basic many-clients unreliable one-key duplicates refused-puts planned-restart ' +
          'past-clients lock-basic lock-contention lock-unreliable lock-in-doubt',
        B:
          'basic concurrent unreliable partitions-one-client partitions power-failure ' +
          'power-failure-unreliable power-failure-partitions everything speed messages ' +
          'leader-failure minority leadership-lost deposed-leader leads-again copied-requests ' +
          'inherited-requests duplicates paused-leaders one-way-cuts rolling-restarts ' +
          'client-crashes',
        C:
          'lagging-server snapshot-size speed past-clients recover recover-many-clients unreliable ' +
          'unreliable-recover everything sessions late-copies forgotten-clients remembered-clients ' +
          'visitors',
        D:
          'index index-minority new-leader lease-new-leader sleeping-leader vote-in-a-lease ' +
          'restart-in-a-lease clock-drift slow-answers lease-minority lease-faults ' +
          'index-applied-late lease-applied-late index-costs lease-costs',
      },
    },
    mapreduce: {
      runs: {
        identity: 'node 20 a6a57ee16d6eb50e a20fb3cf06323f73',
        reference: '4758e0141d2eacf1b4b1a5f5bcfc734b6f6e0755c91f509599d24e8d19012f8a',
      },
      added: {
        A:
          'word-count indexer map-parallelism reduce-parallelism job-count early-exit crash splits ' +
          'split-at-line-end empty-partitions',
        B:
          'lost-disk one-left crash-anywhere half-written hung hung-to-the-end unreliable ' +
          'duplicates everything-twice returning workers-apart coordinator-restart swarm ' +
          'one-execution',
        C:
          'backup-tasks stuck-record combiner small-memory many-values partition-and-order ' +
          'bad-records failed-job counters progress',
      },
    },
    'primary-backup': {
      runs: {
        identity: 'node 20 16e041d4d4ef8425 a20fb3cf06323f73',
        reference: 'a1c3468ed0d551fb93206e1c16565c008d4b2a29a8d8a2d7b8e867b306cba5e2',
      },
      added: {
        A: 'replay disk interrupts unreliable reordered',
        B: 'output-rule unheard writes slow-disk own-entry delay lag quiet',
        C: 'failover in-doubt lagging split unreachable storm disk clock timer pause',
        D: 'replacement serving repeated ghost half-copied just-copied unheard whole-state old-log ' + 'last',
      },
    },
    raft: {
      runs: {
        identity: 'node 20 3f7ad9a2aaa5b258 a20fb3cf06323f73',
        reference: '02bc2ad4c4f871843b72088c4b74364bebd07564a44801e4665905be9ebbd7dc',
      },
      added: {
        A: 'initial-election re-election many-elections',
        B:
          'basic-agree fail-agree concurrent-starts backup follower-failure leader-failure ' +
          'fail-no-agree rejoin rpc-bytes count',
        C:
          'persist-1 persist-2 persist-3 persist-vote unreliable-agree figure-8 figure-8-unreliable ' +
          'reliable-churn unreliable-churn',
        D:
          'snapshot-basic snapshot-install snapshot-install-unreliable snapshot-install-crash ' +
          'snapshot-install-unreliable-crash snapshot-all-crash snapshot-init',
        E:
          'follower-ack own-entry vote-reply truncation lost-writes own-vote late-votes ' +
          'copied-requests rival-candidates figure-8-exact cut-broadcast paused-leader even-cluster ' +
          'first-entry deaf-candidate stale-leader later-term last-entry late-answers ' +
          'late-snapshots old-snapshot snapshot-and-leader snapshot-crash duplicates swarm ' +
          'swarm-snapshots idle-costs write-costs prompt catching-up',
      },
    },
    shardkv: {
      runs: {
        identity: 'node 20 aca566b0c29d3c0f a20fb3cf06323f73',
        reference: '2853b355c80e27655ec92c9e6735ea12babd26568680292f93df778cce077368',
      },
      added: {
        A:
          'basic historical move minimal-transfers concurrent no-groups same-on-all-servers ' +
          'partitioned crashes look-ahead',
        B:
          'static join-leave snapshots missed-changes missed-by-a-group rejection many-groups ' +
          'uninformed-owner deposed-owner there-and-back quick-return late-copies retries ' +
          'retries-in-both-groups one-client concurrent unreliable power-failures everything',
        C: 'deletion nothing-left unaffected partial dead-heir no-pause forgotten-requests at-rest',
        D:
          'crashes power-failures deposed-drivers cut-off-drivers cut-off-heir lonely-leader ' +
          'no-controller concurrent-administrators administrator-cut-off late-administrators',
        E:
          'basic concurrent unreliable duplicates bank no-deadlock dead-group readers begun-already ' +
          'behind copied-votes late-votes client-crashes leader-crashes power-failures ' +
          'paused-leaders moves promises promises-in-snapshots everything forgotten-transactions',
      },
    },
  },
  // cd46579
  {
    kv: {
      runs: {
        identity: '1288faf234012569 7dcfc257a9e2c8b6',
        reference: 'fbb159932569687b214ff0b225f99ec3bba6ca039006df22e15d7e6f18de84bb',
      },
      added: { A: 'saved-values', C: 'snapshot-values', D: 'leads-again' },
    },
    mapreduce: {
      runs: {
        identity: 'c2612ae18fcb9f18 7dcfc257a9e2c8b6',
        reference: '05f0e2b813244732f01e20ea5485c1899edb432ce7e9ada2fe01752b859f297a',
      },
      added: {
        B: 'gone-for-good short-break all-crash slow-start redone-while-read old-questions',
        C: 'empty-values failed-attempts',
      },
    },
    paxos: {
      runs: {
        identity: '7f806564b393c13d 7dcfc257a9e2c8b6',
        reference: '9f36a0582f3a5127f1f6e92f8cef5fb18ffd13d6191a191bf5e6bb6da1d547a1',
      },
      added: LOG_TESTS,
    },
    'primary-backup': {
      runs: {
        identity: 'acaacadb1cef13bc 7dcfc257a9e2c8b6',
        reference: '232eb6b27c1c0a7c5165845c13119f31cb9a2c14aca29c5c5b6b2bdf545c6d40',
      },
      added: {
        B: 'slow-answers burst',
        C: 'reads-pending zeros first-packet',
        D: 'repeating late-answers live-again sent-while-copied',
      },
    },
    raft: {
      runs: {
        identity: '300669dd6bcd4413 7dcfc257a9e2c8b6',
        reference: 'fa6910136f43a318c7009e9a073cf1c36bae48c431ba4738ca36f4dfbfcedc55',
      },
      added: {
        B: 'outdated-candidate',
        E:
          'vote-and-term log-in-pieces snapshot-in-pieces one-voter earlier-leadership slow-boot plain-commands ' +
          'conflicting-snapshot replaced-end sent-again busy-costs',
      },
    },
    shardkv: {
      runs: {
        identity: 'f67c5824b28f1be2 7dcfc257a9e2c8b6',
        reference: '090a332554ef38568517428c7e6093bbfb951231f1c511b1c14511910be35a60',
      },
      added: { B: 'empty-values', D: 'leads-again', E: 'silent-group empty-coordinator' },
    },
    zab: {
      runs: {
        identity: 'fcf80a4395aeccad 7dcfc257a9e2c8b6',
        reference: 'b4bee09f84202e5862042b9e2cfd0f054873e9f36666d249b7036f0ce0badb91',
      },
      added: LOG_TESTS,
    },
  },
  // eecf59b6
  {
    dynamo: {
      runs: {
        identity: '9ff6aa52362cef51 66674e4092f29561',
        reference: 'cc5d0dd75a8dc6b28e9d7c22159c789cbd8d55451aebbc295cf5d8d6f1dabf9e',
      },
      added: {
        A: 'alone merged-by-a-client unseen-versions-stay carried-context shown-is-durable many-clients storm',
        B: 'cost-of-a-difference removed-while-away removed-twice nothing-left written-anew late-copies storm',
        C:
          'placement quorums-overlap unseen-versions-stay whichever-servers handoff removed-meanwhile ' +
          'members-change storm worlds',
        D: 'counter set register storm',
      },
    },
    kv: {
      runs: {
        identity: '2c35b07140bc20f7 66674e4092f29561',
        reference: 'ca343d3a06d3544ef9609f6302e4fd33bea5c85786252011553a8c6ab24b1b9f',
      },
      added: { A: 'worlds', B: 'worlds', C: 'worlds', D: 'index-worlds lease-worlds' },
      replaced: {
        A: 'many-clients',
        B: 'concurrent everything paused-leaders one-way-cuts',
        C: 'recover-many-clients',
        D: 'index lease-faults',
      },
    },
    mapreduce: {
      runs: {
        identity: 'aca110edb2145719 66674e4092f29561',
        reference: '9b1f87419dd76d1cdede33bd2d668647feb3ce284363cba0018d583391aa0188',
      },
      added: { B: 'worlds', C: 'jobs' },
      replaced: { B: 'crash-anywhere swarm', C: 'empty-values' },
    },
    paxos: {
      runs: {
        identity: '7de9d6d8844497ab 66674e4092f29561',
        reference: 'e3a4d0c2db36e26e10c0643af3ce2506bde52aaee109c1e676a27beae2e353b1',
      },
      added: { E: 'worlds snapshot-worlds disk-worlds' },
      replaced: { E: 'duplicates swarm swarm-snapshots' },
    },
    'primary-backup': {
      runs: {
        identity: 'edcc4de4f9a84abf 66674e4092f29561',
        reference: 'd82689073c2cb52c1669fd950eda8b6de1737d8763c7505aeaa41efa00bb1ade',
      },
      added: { D: 'worlds' },
      replaced: { D: 'repeated' },
    },
    raft: {
      runs: {
        identity: '60ae3080436c7e33 66674e4092f29561',
        reference: '5b321f6dde08283cf17748e6ba918442a130665e3bc862833c39db260e3c1480',
      },
      added: { E: 'worlds snapshot-worlds succession-worlds disk-worlds' },
      replaced: { E: 'snapshot-crash duplicates swarm-snapshots' },
    },
    shardkv: {
      runs: {
        identity: '7e92fb08842bfdd3 66674e4092f29561',
        reference: 'ebfa1f1a8ce4f3e6322be48aca15b1aec60cd8711cfc76fce20debd21b39c586',
      },
      added: { A: 'worlds', B: 'worlds', D: 'worlds', E: 'worlds' },
      replaced: {
        A: 'crashes',
        B: 'concurrent everything',
        D: 'power-failures deposed-drivers cut-off-drivers concurrent-administrators',
        E: 'leader-crashes power-failures everything',
      },
    },
    zab: {
      runs: {
        identity: 'f3329228e9cf9b20 66674e4092f29561',
        reference: '9e3de40c2953a114d0663e2f8c9fab07129dd9e3e26712a1e5d167a5812569ed',
      },
      added: { E: 'worlds snapshot-worlds disk-worlds' },
      replaced: { E: 'duplicates swarm swarm-snapshots' },
    },
  },
  // 6d09c285
  {
    dynamo: {
      runs: {
        identity: '3308182c0c0f343e 4f2e5194febd57e8',
        reference: '52017d5155bd2392d6e448310f3a36fd4413dfa250239e6fef7cf8acb31ca7dd',
      },
      added: {
        A: 'scale-worlds',
        B: 'scale-worlds single-server',
        C: 'quorum-worlds membership-worlds scale-worlds',
        D: 'scale-worlds',
      },
      replaced: { A: 'many-clients', B: 'removed-while-away', C: 'whichever-servers handoff', D: 'register' },
    },
    kv: {
      runs: {
        identity: '6edac8d6fbc65f90 4f2e5194febd57e8',
        reference: 'b201bca9f1ded1c98cb85cadda39544d5802cb1c736dd103ac3bb8b5bea6e5a9',
      },
      added: {
        A: 'scale-worlds',
        B: 'scale-worlds',
        C: 'scale-worlds',
        D: 'index-scale-worlds lease-scale-worlds',
      },
      replaced: {
        A: 'refused-puts',
        B: 'duplicates rolling-restarts client-crashes',
        C: 'visitors',
        D: 'vote-in-a-lease restart-in-a-lease slow-answers lease-minority',
      },
    },
    mapreduce: {
      runs: {
        identity: '14a4f5b45b69e74e 4f2e5194febd57e8',
        reference: 'af44924d16790f0edc8e396419778658143e9a6bb3badfd83ffd0b0fadfc1c43',
      },
      added: { B: 'scale-worlds', C: 'scale-jobs' },
      replaced: { B: 'one-left half-written hung gone-for-good', C: 'small-memory many-values' },
    },
    paxos: {
      runs: {
        identity: '638f6bd2edfa2986 4f2e5194febd57e8',
        reference: 'fffd52b726f86bedbfdb51ef20c67739a7416844dcdece488cc0c74303ff23eb',
      },
      added: { E: 'scale-worlds large-snapshot-worlds outage-worlds cluster-worlds small-cluster-worlds' },
      replaced: { E: 'unreliable-agree unreliable-churn idle-costs write-costs catching-up' },
    },
    'primary-backup': {
      runs: {
        identity: 'e46af9cd5920e6ec 4f2e5194febd57e8',
        reference: '374c3b5b1c585aa552a325c351a95f9890899581d5d2d72d85bf3b5da22ff05f',
      },
      added: { C: 'scale-worlds', D: 'scale-worlds disk-worlds' },
      replaced: { C: 'storm', D: 'half-copied repeating' },
    },
    raft: {
      runs: {
        identity: '4663ec5509d58ed6 4f2e5194febd57e8',
        reference: '5ba39335ec65a85ee007b9d62fafbeef917e73f2ba7a8d07c09ab0dd6e26c106',
      },
      added: { E: 'scale-worlds large-snapshot-worlds outage-worlds cluster-worlds small-cluster-worlds' },
      replaced: { E: 'late-votes rival-candidates snapshot-and-leader idle-costs catching-up' },
    },
    shardkv: {
      runs: {
        identity: 'ed08f0c05d5dd5b8 4f2e5194febd57e8',
        reference: '4faacbe2da447917f4b5e2727275a3fb28a57ad6f5c1bbeed67b25ec9f7e861f',
      },
      added: {
        A: 'scale-worlds',
        B: 'scale-worlds',
        C: 'scale-worlds',
        D: 'scale-worlds',
        E: 'scale-worlds scale-costs',
      },
      replaced: {
        A: 'partitioned',
        B: 'missed-by-a-group uninformed-owner',
        C: 'nothing-left forgotten-requests at-rest',
        D: 'crashes',
        E: 'paused-leaders moves promises promises-in-snapshots forgotten-transactions',
      },
    },
    zab: {
      runs: {
        identity: '7576ae946655a14f 4f2e5194febd57e8',
        reference: '59f70345b6e2f9aa9365dbbd1ff3973cb20a46fd9951ce956905caca0c178c37',
      },
      added: { E: 'scale-worlds large-snapshot-worlds outage-worlds cluster-worlds small-cluster-worlds' },
      replaced: { E: 'unreliable-agree unreliable-churn idle-costs write-costs catching-up' },
    },
  },
];

/** Oldest first. */
export const FIRST_RELEASES: readonly Release[] = CHANGES.map((release, number) =>
  Object.fromEntries(
    Object.entries(release).map(([lab, { runs }]) => {
      const changes = CHANGES.slice(0, number + 1).flatMap((one) => one[lab] ?? []);
      const gone = changes.flatMap(({ replaced = {} }) => idsOf(lab, replaced));
      const tests = changes.flatMap(({ added }) => idsOf(lab, added)).filter((id) => !gone.includes(id));
      return [lab, { ...(runs === undefined ? {} : { runs }), tests }];
    }),
  ),
);

/** The search's tests in the first three releases. */
const FIRST_SEARCHES = {
  dynamo: 'storm quorums',
  kv: 'worlds lease-worlds',
  mapreduce: 'worlds jobs events',
  paxos: LOG_SEARCHES,
  'primary-backup': 'worlds events',
  raft: LOG_SEARCHES,
  shardkv: 'worlds transactions',
  zab: LOG_SEARCHES,
};

const LOG_SCALES = 'scale-worlds large-snapshot-worlds outage-worlds cluster-worlds small-cluster-worlds';

/** The tests that 6d09c285 added to the search. */
const SCALE_SEARCHES = {
  dynamo: 'scale-counts scale-sizes scale-times',
  kv: 'lone-scale-worlds scale-worlds index-scale-worlds lease-scale-worlds',
  mapreduce: 'scale-worlds scale-jobs',
  paxos: LOG_SCALES,
  'primary-backup': 'scale-worlds',
  raft: LOG_SCALES,
  shardkv: 'scale-sizes scale-durations scale-transactions scale-controller scale-costs',
  zab: LOG_SCALES,
};

/** The tests that a search uses for a class that was first graded with one of the first three releases. */
export const RELEASED_SEARCHES: readonly string[] = searchIds(FIRST_SEARCHES);

/** The search's tests in 6d09c285. */
export const SEARCHES_6D09C285: readonly string[] = [...RELEASED_SEARCHES, ...searchIds(SCALE_SEARCHES)];

function idsOf(lab: string, parts: TestNames): string[] {
  return Object.entries(parts).flatMap(([part, names]) =>
    names.split(' ').map((name) => `${lab}/${part}/${name}`),
  );
}

function searchIds(byLab: Readonly<Record<string, string>>): string[] {
  return Object.entries(byLab).flatMap(([lab, search]) => idsOf(lab, { search }));
}
