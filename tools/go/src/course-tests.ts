/* MIT's tests by name, and our counterparts. MIT renumbers its labs, so the table has the names without their parts. */
import type { CourseTest } from '@lockstep/test-harness/runner';
import type { Year } from './years.ts';
import type { Files } from './source/solution.ts';

/** The tests of one of MIT's packages. */
interface Package {
  readonly lab: string;
  readonly name: string;
  /** The package clauses that it has had, if they differ from its name. */
  readonly clauses?: readonly string[];
  /** MIT's part for a year and one of our parts, such as `3A`. */
  readonly partOf: (year: number, ours: string, stem: string) => string;
  /** True if a test's name ends with its part. */
  readonly hasSuffix: (year: number, stem: string) => boolean;
  /** Each row is `Name,Name[@first[-last]] counterpart,counterpart`. */
  readonly rows: string;
}

const kvraftPart = (year: number, ours: string): string => {
  if (year >= 2025) return `4${ours}`;
  return `${year === 2024 ? 4 : 3}${ours === 'B' ? 'A' : 'B'}`;
};

const PACKAGES: readonly Package[] = [
  {
    lab: 'mapreduce',
    name: 'mr',
    partOf: () => '1',
    hasSuffix: () => false,
    rows: `Wc A/word-count; Indexer A/indexer; MapParallel A/map-parallelism; ReduceParallel A/reduce-parallelism;
      JobCount A/job-count; EarlyExit A/early-exit; CrashWorker A/crash`,
  },
  {
    lab: 'raft',
    name: 'raft',
    partOf: (year, ours) => `${year >= 2024 ? 3 : 2}${ours}`,
    hasSuffix: () => true,
    rows: `InitialElection A/initial-election; ReElection A/re-election; ManyElections@2021 A/many-elections;
      BasicAgree B/basic-agree; RPCBytes@2020 B/rpc-bytes; FollowerFailure@2023 B/follower-failure;
      LeaderFailure@2023 B/leader-failure; FailAgree B/fail-agree; FailNoAgree B/fail-no-agree;
      ConcurrentStarts B/concurrent-starts; Rejoin B/rejoin; Backup B/backup; Count B/count; Persist1 C/persist-1;
      Persist2 C/persist-2; Persist3 C/persist-3; Figure8 C/figure-8; UnreliableAgree C/unreliable-agree;
      Figure8Unreliable C/figure-8-unreliable; ReliableChurn C/reliable-churn; UnreliableChurn C/unreliable-churn;
      SnapshotBasic@2021 D/snapshot-basic; SnapshotInstall@2021 D/snapshot-install;
      SnapshotInstallUnreliable@2021 D/snapshot-install-unreliable; SnapshotInstallCrash@2021 D/snapshot-install-crash;
      SnapshotInstallUnCrash@2021 D/snapshot-install-unreliable-crash; SnapshotAllCrash@2022 D/snapshot-all-crash;
      SnapshotInit@2023 D/snapshot-init`,
  },
  {
    lab: 'kv',
    name: 'kvsrv',
    partOf: () => '2',
    hasSuffix: () => false,
    rows: `Basic2@2024-2024 A/basic; Concurrent2@2024-2024 A/worlds; Unreliable2@2024-2024 A/unreliable;
      UnreliableOneKey2@2024-2024 A/one-key;
      MemGet2,MemPut2,MemAppend2,MemPutManyClients,MemGetManyClients,MemManyAppends@2024-2024 A/past-clients;
      ReliablePut@2025 A/basic; PutConcurrentReliable@2025 A/worlds; MemPutManyClientsReliable@2025 A/past-clients;
      UnreliableNet@2025 A/unreliable`,
  },
  {
    lab: 'kv',
    name: 'lock',
    partOf: () => '2',
    hasSuffix: () => false,
    rows: `ReliableBasic,ReliableNested@2026 A/lock-basic; OneClientReliable@2025 A/lock-basic;
      ManyClientsReliable@2025 A/lock-contention; OneClientUnreliable,ManyClientsUnreliable@2025 A/lock-unreliable`,
  },
  {
    lab: 'kv',
    name: 'rsm',
    partOf: (_year, _ours, stem) => (stem === 'Snapshot' ? '4C' : '4A'),
    hasSuffix: () => true,
    rows: `Basic@2025 R/basic; Concurrent@2025 R/concurrent; LeaderFailure@2025 R/leader-failure;
      LeaderPartition@2025 R/leader-partition; RestartReplay@2025 R/restart; Shutdown@2025 R/shutdown;
      RestartSubmit@2025 R/restart-submit; Snapshot@2025 R/snapshot`,
  },
  {
    lab: 'kv',
    name: 'kvraft',
    clauses: ['kvraft', 'raftkv'],
    partOf: kvraftPart,
    hasSuffix: (year) => year >= 2018,
    rows: `Basic B/basic; Speed@2021 B/speed; Concurrent@2016-2024 B/worlds; Concurrent@2025 B/worlds,B/basic;
      Unreliable B/unreliable;
      UnreliableOneKey@2016-2024 B/unreliable; OnePartition B/minority; ManyPartitionsOneClient B/partitions-one-client;
      ManyPartitionsManyClients B/partitions; PersistOneClient,PersistConcurrent B/power-failure;
      PersistConcurrentUnreliable B/power-failure-unreliable;
      PersistPartition,PersistPartitionUnreliable B/power-failure-partitions;
      PersistPartitionUnreliableLinearizable@2018 B/power-failure-partitions,B/worlds; SnapshotRPC C/lagging-server;
      SnapshotSize@2018 C/snapshot-size; Speed@2021 C/speed; SnapshotRecover,SnapshotRecoverManyClients C/recover;
      SnapshotUnreliable C/unreliable; SnapshotUnreliableRecover C/unreliable-recover;
      SnapshotUnreliableRecoverConcurrentPartition C/everything;
      SnapshotUnreliableRecoverConcurrentPartitionLinearizable@2018 C/everything`,
  },
  {
    lab: 'shardkv',
    name: 'shardctrler',
    clauses: ['shardctrler', 'shardmaster'],
    partOf: (year) => (year === 2024 ? '5A' : '4A'),
    hasSuffix: () => false,
    rows: `Basic@2016-2024 A/basic,A/historical,A/move,A/concurrent; MinimalAgain@2024-2024 A/minimal-transfers;
      Multi@2016-2024 A/basic,A/concurrent,A/same-on-all-servers`,
  },
  {
    lab: 'shardkv',
    name: 'shardkv',
    partOf: (year, ours, stem) => {
      if (year >= 2025) return `5${ours}`;
      return year < 2024 ? '4B' : ['StaticShards', 'Rejection'].includes(stem) ? '5A' : '5B';
    },
    hasSuffix: (year, stem) => year >= 2024 && !stem.startsWith('Challenge'),
    rows: `StaticShards@2016-2024 B/static; Rejection@2024-2024 B/rejection; JoinLeave@2016-2024 B/join-leave;
      Snapshot@2016-2024 B/snapshots; MissChange@2016-2024 B/missed-changes;
      Concurrent1@2016-2024 B/power-failures,B/interrupted-moves; Concurrent2@2016-2024 B/there-and-back;
      Concurrent3@2021-2024 B/power-failures; Unreliable1,Unreliable2@2016-2024 B/unreliable;
      Unreliable3@2018-2024 B/unreliable; Challenge1Delete@2016-2024 B/challenge-deletion;
      Challenge1Concurrent@2016-2021 B/power-failures;
      Challenge2Unaffected,Challenge2Partial@2016-2024 B/challenge-availability;
      InitQuery@2025 A/init-query; StaticOneShardGroup@2025 A/one-group; JoinBasic@2025 A/join;
      DeleteBasic@2025 A/delete; JoinLeaveBasic@2025 A/rejoin;
      ManyJoinLeaveReliable,ManyJoinLeaveUnreliable@2025 A/many-groups; Shutdown,ProgressShutdown@2025 A/restart;
      ProgressJoin@2025 A/unaffected; OneConcurrentClerkReliable,ManyConcurrentClerkReliable@2025 A/clerks;
      OneConcurrentClerkUnreliable,ManyConcurrentClerkUnreliable@2025 A/clerks-unreliable;
      JoinLeave@2025 B/group-down; RecoverCtrler@2025 B/recovery; ConcurrentReliable@2025 C/race;
      AcquireLockConcurrentUnreliable@2025 C/race-lost-replies; PartitionControllerJoin@2025 C/reconnected;
      PartitionRecoveryReliableNoClerk,PartitionRecoveryUnreliableNoClerk@2025 C/takeovers;
      PartitionRecoveryReliableClerks,PartitionRecoveryUnreliableClerks@2025 C/takeovers`,
  },
];

const UNKNOWN = 'Lockstep doesn\'t know this test, so run it with "go test".';

/** Lists a package's tests in one year. */
function testsOf({ lab, name, partOf, hasSuffix, rows }: Package, year: number): CourseTest[] {
  return rows.split(';').flatMap((row) => {
    const [, stems = '', first = '0', last = '9999', ids = ''] =
      /^\s*([\w,]+)(?:@(\d+)(?:-(\d+))?)? (.*)$/.exec(row) ?? [];
    if (year < Number(first) || year > Number(last)) return [];
    return stems.split(',').map((stem) => {
      const part = partOf(year, ids.charAt(0), stem);
      // MIT writes Persist13C, but Concurrent1_5B.
      const suffix = hasSuffix(year, stem)
        ? `${lab === 'shardkv' && /\d$/.test(stem) ? '_' : ''}${part}`
        : '';
      const tests = ids.split(',').map((id) => `${lab}/${id}`);
      return { name: `Test${stem}${suffix}`, package: name, part, tests };
    });
  });
}

/**
 * Lists MIT's tests of a lab. If the submission has MIT's test files, these decide, as they do for `go test`: courses
 * add tests during the year, and so do students.
 */
export function courseTests(lab: string, { name, calendarYears }: Year, files: Files): CourseTest[] {
  // Without its test files, a Raft of 2024 looks like one of 2023.
  const own = name === '2023-2024' && lab === 'raft' ? [2024, 2023] : calendarYears.slice(-1);
  return PACKAGES.filter((one) => one.lab === lab).flatMap((one) => {
    const declared = declaredIn(files, one);
    const listed = own.flatMap((year) => testsOf(one, year));
    // The two sharded stores share no test, but other labs only change their numbers.
    const others = [2017, 2022, 2023, 2024, 2026].filter(
      (year) => lab !== 'shardkv' || year >= 2025 === calendarYears.some((y) => y >= 2025),
    );
    const known = [...listed, ...others.flatMap((year) => testsOf(one, year))];
    const inFiles = declared.map((test) => {
      const found = known.find(named(test)) ?? known.find(({ name: long, part }) => long === test + part);
      return {
        package: one.name,
        part: /\d[A-D]$/.exec(test)?.[0] ?? '',
        tests: [],
        ...(found ?? { note: UNKNOWN }),
        name: test,
      };
    });
    if (inFiles.some(({ tests }) => tests.length > 0)) return inFiles;
    // These are the student's own files. Up to 2025, MIT tests MapReduce with a script.
    return [...listed.filter((test, i) => listed.findIndex(named(test.name)) === i), ...inFiles];
  });
}

function named(name: string): (test: CourseTest) => boolean {
  return (test) => test.name === name;
}

function declaredIn(files: Files, { name, clauses = [name] }: Package): string[] {
  const texts = [...files].flatMap(([path, text]) =>
    path.endsWith('_test.go') && clauses.includes(/^package (\w+)/m.exec(text)?.[1] ?? '') ? text : [],
  );
  const code = texts.join('\n').replace(/\/\*[^]*?\*\//g, '');
  return [...new Set(code.match(/(?<=^func )Test(?!Main\b)\w*(?=\(\w+ \*testing\.T\))/gm))];
}
