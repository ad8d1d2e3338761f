/* The messages between the host and a Go program. Their numbers match guest/bridge and guest/process. */
import { signatureOf } from './handlers.ts';

/** A message as it crosses the boundary. Each character of `name` and `data` stands for one byte. */
export interface Packet {
  readonly kind: number;
  readonly a?: number;
  readonly b?: number;
  readonly c?: number;
  readonly name?: string;
  readonly data?: string;
}

/** A value in the encoding of guest/codec. */
export interface Encoded {
  readonly shape: string;
  readonly data: string;
}

/** The memory limit of one server. */
export const MEMORY_MIB = 128;

/** Encodes each kind of input to a Go program. An `id` pairs a message with its answer. */
export const INPUT = {
  request: (id: number, method: string, { shape, data }: Encoded) =>
    packet(0, id, `${method}\t${shape}`, data),
  reply: (id: number, parameter: string, { shape, data }: Encoded) =>
    packet(1, id, `${parameter}\t${shape}`, data),
  noReply: (id: number) => packet(2, id),
  noHandler: (id: number, handlers: readonly string[]) => packet(2, id, '', handlers.join(', '), 1),
  boot: (me: number, servers: number, gapEvery: number, saved: { state: string; snapshot: string }) =>
    packet(3, me, `${saved.state.length} ${gapEvery}`, saved.state + saved.snapshot, servers),
  start: (id: number, command: string) => packet(4, id, '', command),
  snapshot: (index: number, data: string, isPending = false) => packet(5, index, '', data, Number(isPending)),
  stacks: () => packet(6, 0),
  store: (maxRaftState: number) => packet(7, maxRaftState),
  operation: (clerk: number, method: string, key: string, value: string, version: number) =>
    packet(8, clerk, toBytes(`${method} ${key}`), toBytes(value), version),
  invoke: (id: number, name: string, json: string) => packet(9, id, name, json),
  // Up to 2024, a store's own `Kill` passes the call on to its Raft.
  kill: (id = 0, storeKillsRaft = false) => packet(10, id, '', '', Number(storeKillsRaft)),
  answer: (id: number, { shape, data, error }: Answer) => packet(100, id, shape, data, error),
  main: (role: string, gapEvery: number) => packet(101, gapEvery, role),
  processRequest: (id: number, method: string, { shape, data }: Encoded) =>
    packet(102, id, `${method}\t${shape}`, data),
};

/** What the kinds of inputs mean for the order of events. Any other input comes only after the boot. */
export const INPUT_ROLES: Readonly<Record<number, 'request' | 'answer' | 'loss' | 'operation'>> = {
  0: 'request',
  1: 'answer',
  2: 'loss',
  8: 'operation',
  9: 'operation',
  100: 'answer',
  102: 'request',
};

/** The answer to a question of a MapReduce process. The meaning of `error` depends on the question. */
export type Answer = Partial<Encoded> & { readonly error?: number };

/** `callers` is the address of a call stack, and `trace` is a stack as Go prints it. */
const OUTPUTS = {
  0({ a: id, b: server, c: callers, name, data }) {
    const [method = '', shape = '', serverName = ''] = name.split('\t');
    return { kind: 'call', id, to: server < 0 ? serverName : server, method, shape, data, callers } as const;
  },
  1: ({ a: id, name: shape, data }) => ({ kind: 'reply', id, shape, data }) as const,
  2: ({ a, name: method, data }) =>
    ({ kind: 'serve', method, signature: signatureOf(data), isRaft: a === 1 }) as const,
  3: ({ c: callers, name: snapshot, data: state }) => ({ kind: 'save', state, snapshot, callers }) as const,
  4({ a: address, b: type, data }) {
    const services = (data.match(/.+/g) ?? []).map((line) => line.split(' ').map(Number));
    return { kind: 'booted', address, type, services } as const;
  },
  5: ({ a: term, b }) => ({ kind: 'status', term, isLeader: b === 1 }) as const,
  6: ({ a: index, b: term, c, name }) =>
    ({ kind: 'started', id: Number(name), index, term, isLeader: c === 1 }) as const,
  7: ({ a: index, name: command }) => ({ kind: 'command', index, command }) as const,
  8: ({ a: index, data }) => ({ kind: 'snapshot', index, data }) as const,
  9: ({ data }) => ({ kind: 'text', text: fromBytes(data) }) as const,
  10: ({ data: trace }) => ({ kind: 'exit', trace }) as const,
  11: ({ data: trace }) => ({ kind: 'endless', trace }) as const,
  12: ({ a: warning, name }) => ({ kind: 'warning', warning, subject: fromBytes(name) }) as const,
  13: ({ a: clerk, b: Version, name: Err, data }) =>
    ({ kind: 'result', clerk, result: { Value: fromBytes(data), Version, Err } }) as const,
  14: ({ a: goroutines, data: trace }) => ({ kind: 'flood', goroutines, trace }) as const,
  15: ({ a: id, data }) => ({ kind: 'return', id, json: fromBytes(data) }) as const,
  30({ a: first, b: second, c: otherLocks, name, data }) {
    const traces = fromBytes(data).split('\0');
    return {
      kind: 'concurrent map',
      name: fromBytes(name),
      kinds: [first, second],
      traces,
      hasOtherLocks: otherLocks === 1,
    } as const;
  },
  100({ a: id, c: callers, name, data }) {
    const topic = name.slice(0, name.indexOf('\t'));
    return { kind: 'question', id, topic, subject: name.slice(topic.length + 1), data, callers } as const;
  },
} satisfies Record<number, (packet: Required<Packet>) => object>;

/** An output from a Go program. */
export type Output = ReturnType<(typeof OUTPUTS)[keyof typeof OUTPUTS]>;

/** The outputs of one kind. */
export type OutputOf<Kind> = Extract<Output, { readonly kind: Kind }>;

/** Names the fields of an output. */
export function decodeOutput(output: Required<Packet>): Output {
  return OUTPUTS[output.kind as keyof typeof OUTPUTS](output);
}

/** Reads a string of bytes as UTF-8. */
export function fromBytes(bytes: string): string {
  return Buffer.from(bytes, 'latin1').toString();
}

function toBytes(text: string): string {
  return Buffer.from(text).toString('latin1');
}

function packet(kind: number, a: number, name = '', data = '', b = 0): Packet {
  return { kind, a, b, name, data };
}
