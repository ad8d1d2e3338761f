/** How to recognize work in another language by its file names. It's separate from `Language`, which loads slowly. */
export interface LanguageFiles {
  readonly id: string;
  readonly title: string;
  readonly extension: string;
  /** The file at the root of a project. */
  readonly manifest: string;
  /** Matches the paths that a build needs. */
  readonly wanted: RegExp;
  /** The file in which `submit` lists what the code might read, and the archive lacks. */
  readonly leftOut: string;
  /** The files that show that a folder is the package of a lab. */
  readonly entries: readonly string[];
  /** The usual names of the labs' packages, and the folders of a repository that may contain them. */
  readonly packages: readonly string[];
  readonly parents: readonly string[];
  /** If a package has one of these beside it, it needs the folder above. */
  readonly siblings: readonly string[];
  /** Matches the names of the files in the course's skeleton. */
  readonly skeleton: RegExp;
  /** The lab to grade by default. A repository has the skeleton of every lab, so it can't tell which is due. */
  readonly defaultLab: string;
}

/** One of MIT's packages. */
export interface CoursePackage {
  /** The id of our lab. */
  readonly id: string;
  /** Its name in every year; see `CourseTest.package`. */
  readonly name: string;
  /** The parts that test it, if the lab has other packages too. */
  readonly part?: string;
  /** It lies inside another package. */
  readonly isNested?: true;
}

const KVSRV: CoursePackage = { id: 'kv', name: 'kvsrv', part: 'A' };
const KVRAFT: CoursePackage = { id: 'kv', name: 'kvraft', part: 'B,C' };
const LOCK: CoursePackage = { id: 'kv', name: 'lock', isNested: true };
const RSM: CoursePackage = { id: 'kv', name: 'rsm', part: 'R', isNested: true };
const CONTROLLER: CoursePackage = { id: 'shardkv', name: 'shardctrler', part: 'A' };

/** MIT's packages, by the names of their folders and of their targets in the Makefile. */
export const PACKAGE_LABS: ReadonlyMap<string, CoursePackage> = new Map<string, CoursePackage>([
  ['mr', { id: 'mapreduce', name: 'mr' }],
  // The lab up to 2018. In its folder, the command must say that we can't run it, and not test the other labs.
  ['mapreduce', { id: 'mapreduce', name: 'mr' }],
  ['kvsrv', KVSRV],
  ['kvsrv1', KVSRV],
  ['lock', LOCK],
  ['lock1', LOCK],
  ['raft', { id: 'raft', name: 'raft' }],
  ['raft1', { id: 'raft', name: 'raft' }],
  ['kvraft', KVRAFT],
  ['kvraft1', KVRAFT],
  ['rsm', RSM],
  ['rsm1', RSM],
  ['shardmaster', CONTROLLER],
  ['shardctrler', CONTROLLER],
  ['shardkv', { id: 'shardkv', name: 'shardkv' }],
  ['shardkv1', { id: 'shardkv', name: 'shardkv' }],
]);

/** The file names of MIT's labs in Go. */
export const LANGUAGE_FILES: LanguageFiles = {
  id: 'go',
  title: 'Go',
  extension: '.go',
  manifest: 'go.mod',
  wanted: /\.go$|(?:^|\/)(?:go\.mod|go\.sum|vendor\/modules\.txt|lockstep-left-out\.txt)$/,
  leftOut: 'lockstep-left-out.txt',
  entries: ['raft.go', 'coordinator.go', 'master.go'],
  packages: [...PACKAGE_LABS].flatMap(([folder, { isNested }]) => (isNested ? [] : folder)),
  parents: ['.', 'src', 'work'],
  siblings: ['go.mod', 'labrpc'],
  skeleton: new RegExp(
    String.raw`^(?:go\.mod|(?:coordinator|master|worker|rpc|lock|raft|util|config|persister|client|server|common|` +
      String.raw`proxy|rsm|test|\w+_test)\.go)$`,
  ),
  defaultLab: 'raft',
};

/** True for a source file in another language. */
export function isOtherSource(path: string): boolean {
  return path.endsWith(LANGUAGE_FILES.extension);
}

/** True for a lab's main file in another language. */
export function isOtherEntry(path: string): boolean {
  return LANGUAGE_FILES.entries.some((entry) => `/${path}`.endsWith(`/${entry}`));
}
