import type { Host, NodeId } from './host.ts';

/** 本契约的版本。提交的代码可以导出 `contract = 'mapreduce/1'`，说明它是为哪个契约写的。 */
export const MAPREDUCE_CONTRACT = 'mapreduce/1';

/** MapReduce 入口文件的默认导出：互相配合的一个协调者和一个 worker。 */
export interface MapReduce {
  readonly coordinator: CoordinatorFactory;
  readonly worker: WorkerFactory;
}

/**
 * 创建一个作业的协调者（论文里的 master）；它的机器每次启动时调用一次。
 * 重启之后，它会发现以前已提交的输出，并且不让 worker 重新生成它们。
 *
 * @param host 这台机器的环境。协调者和 worker 怎样通过它通信，由你的实现决定。
 */
export type CoordinatorFactory = (
  host: Host,
  job: Job,
  deps: CoordinatorDeps,
) => Coordinator | Promise<Coordinator>;

/**
 * 创建一台机器上的 worker；每次启动调用一次。它不断向协调者要任务，直到作业结束。
 * 上一次启动留在本地磁盘上的数据仍然在（如果磁盘还在），内存里的内容则全部丢失。
 *
 * @param coordinator 运行作业协调者的机器；协调者可能比 worker 晚启动。
 */
export type WorkerFactory = (
  host: Host,
  coordinator: NodeId,
  app: Application,
  deps: WorkerDeps,
) => MapReduceWorker | Promise<MapReduceWorker>;

/** 协调者可以使用的东西。 */
export interface CoordinatorDeps {
  /** 所有机器共享的文件系统（论文里的 GFS）：存放输入和输出。 */
  readonly shared: FileStore;
}

/** worker 可以使用的东西。 */
export interface WorkerDeps {
  /** 所有机器共享的文件系统（论文里的 GFS）：存放输入和输出。 */
  readonly shared: FileStore;
  /**
   * 这台机器自己的磁盘，存放中间数据。其他机器无法读取它，所以执行 reduce 任务的 worker 要向这个 worker
   * 索取需要的数据；
   * 机器没了，数据也就没了。
   */
  readonly local: FileStore;
  /** worker 在内存里最多可以保留大约这么多字节的中间数据，再多就要写到本地磁盘。默认：64 MiB。 */
  readonly memoryBytes?: number;
}

/** 一个 MapReduce 作业：普通数据。 */
export interface Job {
  /** 作业的名字；由字母、数字、`-` 和 `_` 组成。 */
  readonly id: string;
  /** 共享文件系统里的文本文件：每行以 `\n` 结尾，最后一行可以没有。 */
  readonly inputs: readonly string[];
  /**
   * 输出放在哪里：reduce 任务 r 提交 `outputPath(output, r)`，各行按键的顺序排列。
   * 没有任何键的任务提交一个空文件。临时文件的名字以 `<output>/tmp-` 开头。
   */
  readonly output: string;
  /** R：reduce 任务的个数，也就是输出文件的个数。 */
  readonly reduceTasks: number;
  /**
   * 一个 map 任务处理输入文件的多少字节；默认 {@link DEFAULT_SPLIT_BYTES}。
   * n 字节的文件有 ceil(n / splitBytes) 个输入分片。一行属于它第一个字节所在的分片，所以分片里都是完整的行。
   */
  readonly splitBytes?: number;
  /**
   * 协调者这么久没有收到某个 worker 的消息，就认为它发生了故障，把它的任务交给其他 worker；
   * 默认 {@link DEFAULT_WORKER_TIMEOUT_MS}。
   */
  readonly workerTimeoutMs?: number;
  /** 任务慢得异常时，在第二个 worker 上再执行一份（论文 §3.6）。默认：true。 */
  readonly backupTasks?: boolean;
  /** 跳过让 map 失败过两次的记录，以及让 reduce 失败过两次的键（论文 §4.6）。默认：false。 */
  readonly skipBadRecords?: boolean;
}

/** 32 MiB，介于论文里的 16 和 64 之间（§3.1）。 */
export const DEFAULT_SPLIT_BYTES = 33_554_432;

/** 两秒。 */
export const DEFAULT_WORKER_TIMEOUT_MS = 2_000;

/** 没有 `skipBadRecords` 时，一个任务因为应用抛出异常而失败这么多次，作业就失败。 */
export const MAX_TASK_FAILURES = 4;

/** 存放 reduce 任务 `task` 的输出的文件，如 `out/part-00007`。 */
export function outputPath(output: string, task: number): string {
  return `${output}/part-${String(task).padStart(5, '0')}`;
}

/** 作业的协调者，以调用方看到的样子。 */
export interface Coordinator {
  /** 作业的进展。必须开销很小，而且没有副作用：测试框架在每个事件之后都会读取它。 */
  progress(): JobProgress;
  /** 可选。返回要在失败运行的页面上显示的字段。必须开销很小，且没有副作用。 */
  inspect?(): Readonly<Record<string, unknown>>;
}

/** 一个作业的进展。 */
export interface JobProgress {
  /**
   * 所有输出都已提交时为 `succeeded`；应用一直抛出异常（见 {@link MAX_TASK_FAILURES}）或者缺少输入时为 `failed`。
   * 这两种状态都不再改变。
   */
  readonly state: 'running' | 'succeeded' | 'failed';
  /** 作业失败的原因，用一句话说明；如果原因是应用抛出了异常，要包括异常的内容。 */
  readonly failure?: string;
  readonly map: PhaseProgress;
  readonly reduce: PhaseProgress;
  /** 输入的字节数：总数，以及已完成的 map 任务处理的部分。 */
  readonly inputBytes: { readonly total: number; readonly done: number };
  /** 应用的计数器，对已完成的任务求和：每个任务只算一次，不管它执行过几次（论文 §4.9）。 */
  readonly counters: Readonly<Record<string, number>>;
  /** 因为应用在上面失败过两次而跳过的记录和键的个数。 */
  readonly skipped: number;
  /** 在超时时间内有过消息的 worker 个数。 */
  readonly workers: number;
}

/** 两个阶段之一的进展，以任务计。 */
export interface PhaseProgress {
  readonly total: number;
  /** 已完成的任务数；存有 map 任务输出的磁盘丢失时，它会减少。 */
  readonly done: number;
  /** 有 worker 正在执行的任务数。 */
  readonly running: number;
  /** 同一任务的上一次执行还在进行时，又开始的执行的次数（论文 §3.6）。 */
  readonly backups: number;
  /** 一共开始过的执行次数。 */
  readonly attempts: number;
}

/** worker，以调用方看到的样子。 */
export interface MapReduceWorker {
  /** 协调者说作业已经结束（成功或失败）之后为 `finished`，在此之前不得如此。必须开销很小，而且没有副作用。 */
  status(): 'working' | 'finished';
  /** 可选。返回要在失败运行的页面上显示的字段。必须开销很小，且没有副作用。 */
  inspect?(): Readonly<Record<string, unknown>>;
}

/** JSON 能表达的内容：map 函数可以输出的值。数字都是有限的。 */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/**
 * 一个 MapReduce 程序，用论文（§2）的说法；`V` 是中间值的类型。键是字符串。
 * 对同样的数据，它的函数可能在任何机器上被调用任意多次，所以结果应当只取决于参数。
 * 它们抛出的异常是应用的失败，不是 worker 的失败。
 */
export interface Application<V extends Json = Json> {
  /** 把一行输入（不含行尾）变成任意多个中间键值对。 */
  map(line: string, context: MapContext<V>): void | Promise<void>;
  /**
   * 把一个键和它的全部值（顺序不定）变成任意多行输出。
   * 对一个分区里的每个键调用一次，按键的顺序。同一个键的全部值都放在内存里。
   */
  reduce(key: string, values: readonly V[], context: ReduceContext): void | Promise<void>;
  /**
   * 把同一个键的若干个值先行合并（论文 §4.3）：对 `combine(key, values)` 和对这些值本身，reduce 的结果必须相同。
   * 它可能被调用任意多次，也可能一次也不调用。
   */
  combine?(key: string, values: readonly V[]): V;
  /**
   * 一个键由哪个 reduce 任务处理：从 0 到 `reduceTasks` - 1 的整数（论文 §4.1）。
   * 默认：对键的 UTF-8 字节计算 32 位 FNV-1a 哈希，去掉最高位，再对 `reduceTasks` 取模。
   */
  partition?(key: string, reduceTasks: number): number;
  /**
   * 分区内各个键的顺序（论文 §4.2），供 `Array.prototype.sort` 使用：全序关系，只有相等的键才得到 0。
   * 默认：按 UTF-16 码元，与 `<` 一致。
   */
  compare?(a: string, b: string): number;
}

/** 除了记录之外，map 函数还能使用的东西。其中的函数可以单独取出来用。 */
export interface MapContext<V extends Json = Json> {
  /** 记录来自哪个输入文件。 */
  readonly path: string;
  readonly emit: (key: string, value: V) => void;
  /** 给作业的同名计数器加上 `by`（默认 1）。 */
  readonly count: (counter: string, by?: number) => void;
}

/** reduce 函数能使用的东西。其中的函数可以单独取出来用。 */
export interface ReduceContext {
  /** 向输出写一行，不含行尾。 */
  readonly write: (line: string) => void;
  /** 给作业的同名计数器加上 `by`（默认 1）。 */
  readonly count: (counter: string, by?: number) => void;
}

/**
 * 文件系统：所有机器共享的，或者一台机器自己的。文件名形如 `out/part-00003`；不需要创建文件夹，
 * 也不需要打开或关闭文件。
 * 数据按块读写，所以程序都不必把整个文件放进内存。
 */
export interface FileStore {
  /** 一次 `read` 或 `append` 最多传输的字节数。更大的请求会以 `too-large` 被拒绝。 */
  readonly blockBytes: number;
  /** 文件的字节数。文件不存在时以 `not-found` reject。 */
  size(path: string): Promise<number>;
  /** 以 `prefix` 开头的所有文件的路径，按 UTF-16 码元顺序排列。 */
  list(prefix: string): Promise<readonly string[]>;
  /**
   * 文件的第 `offset` 到 `offset + length` 个字节；到末尾时会少一些，超出末尾则没有。文件不存在时以 `not-found`
   * reject。
   */
  read(path: string, offset: number, length: number): Promise<Uint8Array>;
  /**
   * 把字节追加到文件末尾；文件不存在时创建它（`bytes` 可以为空）。追加按调用的顺序生效。
   * 崩溃可能丢失还没有完成的追加，甚至只丢失其中一次的一部分。`bytes` 归文件系统保管：调用方不得再修改它。
   */
  append(path: string, bytes: Uint8Array): Promise<void>;
  /**
   * 给文件最终的名字：操作是原子的；完成之后，连同之前追加的全部内容都已持久化。
   * 已经有同名文件时以 `exists` reject，原有的文件保持不变；几个调用方同时尝试时，只有一个成功。
   * 文件 `from` 不存在时以 `not-found` reject。
   */
  rename(from: string, to: string): Promise<void>;
  /** 删除一个文件；文件不存在也没有关系。 */
  remove(path: string): Promise<void>;
}

/**
 * 文件操作失败的原因。
 *
 * - `not-found`：没有这个文件。
 * - `exists`：已经有同名的文件，什么也没有改变。
 * - `too-large`：一次超过了 `blockBytes`；什么也没有做。
 * - `failed`：磁盘或它所在的机器发生故障；结果未知。
 */
export type FileErrorCode = 'not-found' | 'exists' | 'too-large' | 'failed';

/** 文件操作失败时，得到的总是它。 */
export class FileError extends Error {
  override readonly name = 'FileError';
  readonly code: FileErrorCode;

  constructor(code: FileErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}
