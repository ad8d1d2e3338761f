import type { Notation, Operation, SomeFormat } from '@lockstep/linearizability';
import { isText, msg, type Text } from '@lockstep/sentences';
import type { Call } from './calls.ts';
import { UnusableEntry } from './entries.ts';

/** For each model that can judge Jepsen's operations: their names in Jepsen, and ours. */
const MODELS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'cas-register': { read: 'read', write: 'write', cas: 'cas' },
  register: { read: 'read', write: 'write' },
  kv: { get: 'get', put: 'put', append: 'append', cas: 'cas' },
  mutex: { acquire: 'lock', release: 'unlock', lock: 'lock', unlock: 'unlock' },
  queue: { enqueue: 'enqueue', dequeue: 'dequeue' },
  counter: { add: 'add', read: 'read' },
};

/** The operations whose value is a result. For the others, it's an argument. */
const READS: ReadonlySet<string> = new Set(['read', 'get', 'dequeue']);

const SUPPORTED = msg`Lockstep judges registers (read, write, cas), key/value stores (get, put, append, cas),
  mutexes (acquire, release), queues (enqueue, dequeue) and counters (add, read)`;

const NOTATION: Notation = { arg: 'value', out: 'value', pair: (type) => msg`[from to], each a ${type}` };

function unknownTo(model: string, calls: readonly Call[]): Call | undefined {
  return calls.find(({ f }) => !Object.hasOwn(MODELS[model] ?? {}, f));
}

/** Returns the first model that has all of these operations. */
export function modelFor(calls: readonly Call[]): string {
  const models = Object.keys(MODELS);
  const fitting = models.find((model) => unknownTo(model, calls) === undefined);
  if (fitting !== undefined) return fitting;
  const strange = calls.find((call) => models.every((model) => unknownTo(model, [call]) !== undefined));
  const names = [...new Set(calls.map(({ f }) => f))].slice(0, 10).join(', ');
  throw new UnusableEntry(
    (strange ?? calls[0])?.place ?? '',
    msg`no model has the operations of this Jepsen history (${names}). ${SUPPORTED}`,
  );
}

/** Converts calls that didn't fail into the operations of a model. */
export function operationsOf(calls: readonly Call[], format: SomeFormat): Operation<unknown, unknown>[] {
  const model = format.model.name;
  const unknown = unknownTo(model, calls);
  if (unknown !== undefined) {
    const advice = msg`use --model ${modelFor(calls)} for this Jepsen history`;
    throw new UnusableEntry(unknown.place, msg`the model ${model} can't judge \`${unknown.f}\`; ${advice}`);
  }
  const keyed = withKeys(calls);
  const hasNamedKeys = keyed.every(({ key }) => key === undefined || typeof key === 'string');
  return keyed.map(({ call, key, value }) => {
    const { place, process, f, ret } = call;
    const plain = exact(value, place) ?? (f === 'get' ? '' : null);
    const decoded = format.decode({
      key: key === undefined || (hasNamedKeys && typeof key === 'string') ? (key ?? '') : textOf(key, place),
      op: MODELS[model]?.[f] ?? f,
      arg: f === 'cas' && isPair(plain) ? { from: plain[0], to: plain[1] } : plain,
      // A cas that found another value has failed, so it isn't among the calls.
      out: f === 'cas' ? true : plain,
      returned: ret !== undefined,
      notation: NOTATION,
    });
    if (!isText(decoded)) return { client: process, call: call.call, ret, ...decoded };
    if (f === 'read' && (Array.isArray(plain) || plain instanceof Set))
      throw new UnusableEntry(
        place,
        msg`a read returns a whole collection, which no model can judge. ${SUPPORTED}`,
      );
    throw new UnusableEntry(place, decoded);
  });
}

interface Keyed {
  readonly call: Call;
  readonly key: unknown;
  readonly value: unknown;
}

/** In a test of independent keys, such as Maelstrom's lin-kv, every value is a pair of a key and the real value. */
function withKeys(calls: readonly Call[]): Keyed[] {
  const plain = calls.map((call): Keyed => {
    const { f, key, given, got, ret } = call;
    return { call, key, value: READS.has(f) && ret !== undefined ? got : (got ?? given) };
  });
  const telling = plain.filter(({ call }) => call.ret !== undefined || !READS.has(call.f));
  const areIndependent = telling.every(
    ({ call, key, value }) => key === undefined && isPair(value) && (call.f !== 'cas' || isPair(value[1])),
  );
  if (!areIndependent) return plain;
  return plain.map((one) => (isPair(one.value) ? { ...one, key: one.value[0], value: one.value[1] } : one));
}

function isPair(value: unknown): value is readonly [unknown, unknown] {
  return Array.isArray(value) && value.length === 2;
}

/** Rejects an integer that the parser has rounded, because it might now equal another one. */
function exact(value: unknown, place: Text): unknown {
  if (Array.isArray(value)) return value.map((item) => exact(item, place));
  const plain = typeof value === 'bigint' ? Number(value) : value;
  if (Number.isInteger(plain) && !Number.isSafeInteger(plain))
    throw new UnusableEntry(place, 'an integer is too large to be represented exactly: write it as a string');
  return plain;
}

function textOf(key: unknown, place: Text): string {
  return JSON.stringify(exact(key, place), (_, item: unknown) => {
    if (typeof item === 'bigint') return String(item);
    return item instanceof Map || item instanceof Set ? [...item] : item;
  });
}
