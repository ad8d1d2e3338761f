import type { Host, NodeId } from './host.ts';
import type { Value } from './value.ts';

/** 本契约的版本。提交的代码可以导出 `contract = 'dynamo/1'`，说明它是为哪个契约写的。 */
export const DYNAMO_CONTRACT = 'dynamo/1';

/**
 * `dynamo.ts` 的默认导出：创建一台服务器上的存储；每次启动调用一次。可以是异步的。
 * 在它完成之前，这台服务器算作正在启动。服务器之间怎样通信，由你的实现决定。
 *
 * @param peers 这个存储的*其他*服务器，不包括本机。从不改变。
 */
export type DynamoFactory = (
  host: Host,
  peers: readonly NodeId[],
  options: DynamoOptions,
) => Dynamo | Promise<Dynamo>;

/** 键放在哪里，以及一个操作需要多少台服务器；所有服务器都相同。A 和 B 部分都不设置它们。 */
export interface DynamoOptions {
  /** 存储开始时保存键的服务器；其余的可以以后成为成员。默认：全部。 */
  readonly members?: readonly NodeId[];
  /** 每个键由这么多个成员保存。默认：全部成员。 */
  readonly copies?: number;
  /**
   * 客户端得到回答之前，必须有这么多台服务器回答了读取，或者把写入存到了磁盘上：
   * 可以是保存这个键的服务器；连不上它们时，也可以是任何其他服务器。默认：1。
   */
  readonly quorum?: number;
}

/**
 * 总是可写的存储（DeCandia 等，2007）在一台服务器上的一次启动。客户端可以调用它连得上的任何成员，
 * 每个操作也可以换一台。
 * 只要这台服务器连得上足够凑成 quorum 的其他服务器（不管是哪些），客户端就在 {@link ANSWER_MS} 之内得到回答；
 * quorum 为 1 时，不需要其他服务器。确认过的内容在崩溃后仍然保留。
 *
 * 写入取代它的客户端看到过的版本，而不取代别的：互相不知道的版本会并存，直到一次看到过它们的写入取代它们。
 * 最后一次故障和最后一次写入过去 {@link SETTLE_MS} 之后，所有服务器保存的内容相同。
 */
export interface Dynamo {
  get(key: string): Promise<DynamoVersions>;
  /** 写入一个版本，取代 `context` 所属的那次读取给出的版本；没有 `context` 时，不取代任何版本。 */
  put(key: string, value: string, context?: Value): Promise<void>;
  /** 删除 `context` 所属的那次读取给出的版本。 */
  remove(key: string, context: Value): Promise<void>;
  /** 可选。返回要在失败运行的页面上显示的字段。必须开销很小，且没有副作用。 */
  inspect?(): Readonly<Record<string, unknown>>;
  /**
   * C 部分：管理员告诉一台服务器，从现在起哪些服务器是成员；由它告诉其他服务器。
   * 改变从 1 开始编号，以最新的为准。不再是成员的服务器交出它保存的内容。
   * 改变之后，它在 {@link SETTLE_MS} 之内还连得上其他服务器，并且不会再次成为成员。
   */
  setMembers?(members: readonly NodeId[], change: number): Promise<void>;
  /** D 部分：改变一个由存储自动合并各版本的键。 */
  update?(key: string, update: DynamoUpdate): Promise<void>;
  /** D 部分：这样的键的内容，以一台服务器所知道的为准。 */
  read?(key: string): Promise<DynamoData>;
}

/**
 * 对自动合并的键（Shapiro 等，2011）的一次改变：键是计数器、集合或寄存器。
 * `erase` 只涉及它的服务器知道的 insert，`assign` 取代它的服务器知道的值。
 */
export type DynamoUpdate =
  | { readonly kind: 'add'; readonly amount: number }
  | { readonly kind: 'insert' | 'erase'; readonly member: string }
  | { readonly kind: 'assign'; readonly value: string };

/** 自动合并的键的内容。 */
export interface DynamoData {
  /** 加过的所有数之和，每次只算一次。 */
  readonly count: number;
  /** 插入过而没有删除的成员，每个只出现一次，顺序不定。 */
  readonly members: readonly string[];
  /** 互相不知道的几个值中的一个；最终所有服务器给出的都相同。 */
  readonly value: string | undefined;
}

/** 一个键的内容，以一台服务器所知道的为准。 */
export interface DynamoVersions {
  /** 每个版本一个值，顺序不定；从未写过或者已经删除的键没有值。 */
  readonly values: readonly string[];
  /** 告诉以后的写入（不管在哪台服务器上）它的客户端看到过什么。客户端原样转交。 */
  readonly context: Value;
}

/** 服务器在这段时间之内回答客户端，以毫秒计。 */
export const ANSWER_MS = 500;

/** 最后一次故障和最后一次写入过去这么久之后，所有服务器保存的内容相同，以毫秒计。 */
export const SETTLE_MS = 5000;

/** 消息发出之后最晚在这段时间之内到达，重复的同一条消息也是如此，以毫秒计。 */
export const MESSAGE_LIFETIME_MS = 5000;

/** 所有服务器都知道一个键已删除，再过这么久之后，它不留下任何内容，以毫秒计。 */
export const FORGET_MS = 20_000;
