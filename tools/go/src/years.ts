/* One record for each year of MIT's course. Other files read its fields, and only rules.ts compares their numbers. */

/** The identifiers in some Go files. A method that they declare is also there as `Name()`. */
export type Identifiers = ReadonlySet<string>;

/** How a year tests MapReduce. */
export interface MapReduceTester {
  /** The function that starts the coordinator. */
  readonly make: 'MakeMaster' | 'MakeCoordinator';
  /** Matches the course's number in the skeleton. */
  readonly course: RegExp;
  /** The time limit of a job, and that of the crash test. */
  readonly limitMs: number;
  readonly crashLimitMs: number;
  /** It counts the calls of Map, and reads the output as soon as a process exits. */
  readonly isStrict: boolean;
  /**
   * It's a Go test instead of a script. That passes in the socket's name, runs the coordinator in another folder,
   * waits for it to exit with status 0, and reads only `mr-out-0` to `mr-out-9`.
   */
  readonly isGoTest: boolean;
}

const MR2020: MapReduceTester = {
  make: 'MakeMaster',
  course: /824/,
  limitMs: 180_000,
  crashLimitMs: 180_000,
  isStrict: false,
  isGoTest: false,
};
const MR2021: MapReduceTester = { ...MR2020, make: 'MakeCoordinator', isStrict: true };
const MR2023: MapReduceTester = { ...MR2021, course: /5840/, limitMs: 45_000, crashLimitMs: 120_000 };
/** This tester has no time limits of its own. */
const MR2026: MapReduceTester = { ...MR2021, course: /5840/, isGoTest: true };

/** A year of the course. Calendar years that share an interface and a tester, as far as we can tell, count as one. */
export interface Year {
  /** Results and failure files store this. */
  readonly name: string;
  readonly calendarYears: readonly number[];
  /** Recognizes the tester in Raft's package. The latest year that matches wins. */
  readonly isTester: (tester: Identifiers) => boolean;
  /** For a Raft without its tester: true if it could have been written for this year. */
  readonly fits: (own: Identifiers) => boolean;
  /** Code that fits several years gets the one with the lowest number. */
  readonly preference: number;
  /** The minor version of Go to assume without a go.mod. */
  readonly goMinor: number;
  /** `ApplyMsg` is in `raftapi` and the Persister in `tester1`. Before, both were in Raft's own package. */
  readonly hasRaftApi: boolean;
  readonly hasKill: boolean;
  /** When Raft's tester restarts a server, it also lets the killed ones send again. */
  readonly reconnectsKilled: boolean;
  /** RPCs get labgob's checks. */
  readonly usesLabgob: boolean;
  /** The arguments of an RPC may have another type than the handler's parameter. */
  readonly convertsArguments: boolean;
  /** An empty Persister returns nil, and solutions test for that. */
  readonly readsNil: boolean;
  /** The Persister has `SaveSnapshot`. */
  readonly savesSnapshotAlone: boolean;
  /** The tester submits a command again even in the tests without faults. */
  readonly alwaysRetries: boolean;
  /** The first leader's term must be at least 1. */
  readonly checksFirstTerm: boolean;
  /** Messages are lost in the test of a store's minority, and in the last two tests of Raft's snapshots. */
  readonly losesMoreMessages: boolean;
  /** A test fails after 120 s. */
  readonly hasTimeLimit: boolean;
  /** The Raft lab has a part D. */
  readonly hasSnapshots: boolean;
  /** The tester reads applyCh only once `Make` has returned. */
  readonly readsAfterMake: boolean;
  /** The service calls `CondInstallSnapshot`. */
  readonly asksToInstall: boolean;
  /**
   * The service decodes the stored snapshot at boot. Otherwise it keeps its state across a crash, and ignores commands
   * that it already has.
   */
  readonly readsStoredSnapshot: boolean;
  /** The store has a versioned `Put` and no `Append`. */
  readonly hasVersions: boolean;
  /** A store's Raft state may be this many times `maxraftstate`. */
  readonly logFactor: number;
  /** `kvraft` must not take snapshots if `maxraftstate` is -1. A sharded store never may. */
  readonly forbidsUnwantedSnapshots: boolean;
  /** The shard controller's tests let the last group leave. Before, they repeat a Join and a Leave instead. */
  readonly removesLastGroup: boolean;
  /** They also check that no shard moves needlessly among three groups. Before, only among ten and more. */
  readonly checksMovesOfFew: boolean;
  /** Missing before 2020, when that lab had another design. */
  readonly mapReduce?: MapReduceTester;
  /** The course has `kvsrv`, which may keep this many bytes for a clerk that has written once. */
  readonly bytesPerClerk?: number;
  /** Each server has its own process, so tests of memory don't measure the clerks. */
  readonly hasProcesses: boolean;
  /** Locks with different names must be independent. */
  readonly hasNamedLocks: boolean;
}

const Y2016: Year = {
  name: '2016-2017',
  calendarYears: [2016, 2017],
  isTester: (tester) => tester.has('UseSnapshot'),
  fits: (own) => !own.has('CommandValid'),
  preference: 0,
  goMinor: 21,
  hasRaftApi: false,
  hasKill: true,
  reconnectsKilled: false,
  usesLabgob: false,
  convertsArguments: false,
  readsNil: true,
  savesSnapshotAlone: true,
  alwaysRetries: true,
  checksFirstTerm: false,
  losesMoreMessages: false,
  hasTimeLimit: false,
  hasSnapshots: false,
  readsAfterMake: false,
  asksToInstall: false,
  readsStoredSnapshot: false,
  hasVersions: false,
  logFactor: 2,
  forbidsUnwantedSnapshots: false,
  removesLastGroup: false,
  checksMovesOfFew: false,
  hasProcesses: false,
  hasNamedLocks: false,
};

const Y2018: Year = {
  ...Y2016,
  name: '2018',
  calendarYears: [2018],
  isTester: (tester) => tester.has('CommandValid'),
  fits: (own) => own.has('CommandValid') && !(own.has('SnapshotValid') && own.has('Snapshot()')),
  preference: 5,
  usesLabgob: true,
  savesSnapshotAlone: false,
  alwaysRetries: false,
  hasTimeLimit: true,
  removesLastGroup: true,
};

const Y2020: Year = {
  ...Y2018,
  name: '2020',
  calendarYears: [2020],
  mapReduce: MR2020,
  isTester: (tester) => tester.has('CommandValid') && tester.has('bytesTotal'),
  preference: 4,
  checksFirstTerm: true,
  logFactor: 8,
  forbidsUnwantedSnapshots: true,
};

const Y2021: Year = {
  ...Y2020,
  name: '2021',
  calendarYears: [2021],
  mapReduce: MR2021,
  isTester: (tester) => tester.has('SnapshotValid'),
  fits: (own) => own.has('CondInstallSnapshot()'),
  preference: 1,
  readsNil: false,
  hasSnapshots: true,
  asksToInstall: true,
};

const Y2022: Year = {
  ...Y2021,
  name: '2022',
  calendarYears: [2022],
  isTester: (tester) => tester.has('ingestSnap'),
  preference: 2,
  readsStoredSnapshot: true,
};

const Y2023: Year = {
  ...Y2022,
  name: '2023-2024',
  calendarYears: [2023],
  mapReduce: MR2023,
  isTester: (tester) => tester.has('SnapshotValid') && !tester.has('CondInstallSnapshot'),
  fits: (own) => own.has('SnapshotValid') || (own.has('Save') && !own.has('SaveRaftState')),
  preference: 3,
  readsAfterMake: true,
  asksToInstall: false,
};

/** A Raft of this year looks like one of 2023. Only the later labs, or a teacher, can tell them apart. */
const Y2024: Year = {
  ...Y2023,
  name: '2024',
  calendarYears: [2024],
  isTester: () => false,
  fits: () => false,
  checksMovesOfFew: true,
  bytesPerClerk: 200,
};

const Y2025: Year = {
  ...Y2024,
  name: '2025',
  calendarYears: [2025],
  isTester: (tester) => tester.has('rfsrv'),
  fits: (own) => own.has('Kill()'),
  preference: 6,
  goMinor: 22,
  hasRaftApi: true,
  reconnectsKilled: true,
  hasVersions: true,
  losesMoreMessages: true,
};

/** The current year. */
export const LATEST: Year = {
  ...Y2025,
  name: '2026',
  calendarYears: [2026],
  mapReduce: MR2026,
  isTester: (tester) => tester.has('TesterClnt'),
  fits: () => true,
  preference: 7,
  hasKill: false,
  reconnectsKilled: false,
  convertsArguments: true,
  bytesPerClerk: 10,
  hasProcesses: true,
  hasNamedLocks: true,
};

/** All years, oldest first. */
export const YEARS: readonly Year[] = [Y2016, Y2018, Y2020, Y2021, Y2022, Y2023, Y2024, Y2025, LATEST];

/** Finds a year by its name or by one of its calendar years. */
export function findYear(name: unknown): Year | undefined {
  return YEARS.find((year) => year.name === name || year.calendarYears.includes(Number(name)));
}

/** Like {@link findYear}, for a name that Lockstep wrote itself. */
export function yearNamed(name: unknown): Year {
  const year = findYear(name);
  if (year === undefined) throw new Error(`there is no year ${String(name)}`);
  return year;
}

/** Adds 2024 to the years that a Raft may have, if those include 2023. */
export function with2024(years: readonly Year[]): Year[] {
  return years.flatMap((year) => (year === Y2023 ? [Y2023, Y2024] : [year]));
}
