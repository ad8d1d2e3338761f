import type { Host, NodeId } from './host.ts';
import type { Apply, Raft, RaftOptions } from './raft.ts';

/** 本契约的版本。提交的代码可以导出 `contract = 'kv/1'`，说明它是为哪个契约写的。 */
export const KV_CONTRACT = 'kv/1';

/** `kv.ts` 的默认导出：容错键值存储的服务器、客户端用来访问它的 clerk，以及建立在 clerk 之上的锁。 */
export interface KvImplementation {
  readonly server: KvServerFactory;
  readonly clerk: KvClerkFactory;
  readonly lock: KvLockFactory;
}

/**
 * 创建一台服务器上的存储；每次启动调用一次。可以是异步的。在它完成之前，这台服务器算作正在启动。
 * clerk 怎样与服务器通信，服务器之间除了 Raft 还怎样通信，都由你的实现决定。
 *
 * @param host 这台服务器的环境。它的消息和 clerk 的消息在同一个 scope 里。
 * @param peers 这个存储的*其他*服务器，不包括本机。从不改变。
 */
export type KvServerFactory = (
  host: Host,
  peers: readonly NodeId[],
  deps: KvDeps,
  options: KvOptions,
) => KvServer | Promise<KvServer>;

/** 服务器下面的一层。 */
export interface KvDeps {
  /**
   * 启动本服务器在下层复制日志里的实例，它用自己的 scope；每次启动调用一次。
   * 下层可以是 Raft，也可以是遵守同一契约的另一种日志。
   * 只有一台服务器、并且什么都不必在崩溃后保留时，没有它。
   */
  readonly raft?: StartRaft;
  /** 计划中的重启之前，{@link KvServer.save} 给出的内容；其他情况下没有它。 */
  readonly saved?: unknown;
}

/** 启动复制日志的一个实例。它作出的承诺见 `RaftFactory`，向上交付的内容见 `Apply`。 */
export type StartRaft = (apply: Apply, options: RaftOptions) => Promise<Raft>;

/** 服务器的设置；所有服务器都相同。 */
export interface KvOptions {
  /**
   * 本服务器上 Raft 的日志大约占到这么多字节时，服务器应当交给 Raft 一份快照。
   * 除快照外，Raft 在磁盘上的全部内容应当始终小于它的八倍。默认：完全没有快照。
   */
  readonly maxLogBytes?: number;
  /**
   * 必须记住最近写过的这么多个 clerk；其余的可以忘记。
   * 被忘记的 clerk 再也无法知道某次写入的结果：见 {@link OutcomeUnknown}。默认：一个也不可以忘记。
   */
  readonly maxClerks?: number;
  /**
   * 怎样回答 get：和写入一样经过日志（默认）；用 Raft 的 `readIndex`；
   * 或者在领导者的租约有效时不发任何消息，租约失效时用 `readIndex`。
   */
  readonly reads?: 'log' | 'index' | 'lease';
  /** 用于 Raft 的同名选项。`reads` 是 `lease` 时总会给出。 */
  readonly clockDriftBound?: number;
}

/** 一台服务器的一次启动。 */
export interface KvServer {
  /**
   * 计划中的重启之后，本服务器要继续工作必须知道的一切，以普通数据给出；只会向没有 Raft 的服务器要求它。
   * 它的大小不得随着处理过的请求增长。
   */
  save(): unknown;
  /** 可选。返回要在失败运行的页面上显示的字段。必须开销很小，且没有副作用。 */
  inspect?(): Readonly<Record<string, unknown>>;
}

/**
 * 创建这个存储的一个客户端。一个 host 可以创建几个：每个都是独立的客户端。
 *
 * @param servers 存储的服务器，排列顺序没有含义。
 */
export type KvClerkFactory = (host: Host, servers: readonly NodeId[]) => KvClerk;

/**
 * 存储的客户端。存储是线性一致的（Herlihy 和 Wing，1990）。
 * 每个操作恰好生效一次，时间在调用和结束之间，不管消息丢失、延迟或重复送达多少次，也不管服务器崩溃多少次：clerk
 * 会一直重试。
 * 同一个 clerk 的前一个操作还在进行时，可以调用下一个；它们不互相等待，生效的顺序不定。
 *
 * 从未写过的键，值是空字符串，版本是 0。每次写入使键的版本加 1。
 *
 * 只有服务器忘记了这个 clerk 时，操作才会 reject，而且得到的只会是 {@link OutcomeUnknown}。
 * 从那时起，对服务器来说它是一个新的 clerk：它接下来的请求会得到执行，它也重新被记住。
 */
export interface KvClerk {
  get(key: string): Promise<KvEntry>;
  /** 替换键的值；返回新版本。 */
  put(key: string, value: string): Promise<number>;
  /** 把 `value` 追加到键的值后面；返回新版本。 */
  append(key: string, value: string): Promise<number>;
  /** 如果键的版本是 `version`，就替换它的值；返回新版本。版本不符时返回 `undefined`。 */
  putIf(key: string, value: string, version: number): Promise<number | undefined>;
}

/** 一个键的内容。 */
export interface KvEntry {
  readonly value: string;
  /** 这个键有多少次写入已经生效。 */
  readonly version: number;
}

/** 再也无法知道结果的写入：它可能已经生效，可能以后才生效，也可能不生效；如果生效，只会生效一次。 */
export class OutcomeUnknown extends Error {
  override readonly name = 'OutcomeUnknown';
}

/**
 * 创建一个客户端对锁 `name` 的句柄。锁可以使用键 `name`，以及以 `name` 加斜杠开头的键。
 * 持有同名锁的客户端互相排斥。
 *
 * @param clerk 不一定来自同一个实现：它的操作遵守 {@link KvClerk} 的承诺，而任何写入都可能以 {@link
 *   OutcomeUnknown} 被 reject，之后却仍然生效。
 */
export type KvLockFactory = (host: Host, clerk: KvClerk, name: string) => KvLock;

/** 一个客户端对一把锁的句柄。 */
export interface KvLock {
  /** 这个客户端持有锁之后完成。已经持有时不会再调用。 */
  acquire(): Promise<void>;
  /** 归还锁；只由持有者调用。其他客户端可以获得锁时完成。 */
  release(): Promise<void>;
}
