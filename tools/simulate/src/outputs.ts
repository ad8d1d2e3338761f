/* Test runners don't check types, and a model may accept an output that is missing or has the wrong type. */
import * as models from '@lockstep/linearizability';
import { brief } from './brief.ts';
import { BOOLEAN, isRecord, STRING, type Rule } from './options.ts';

const ANY: Rule = ['anything', () => true];
const NUMBER: Rule = ['a number', Number.isFinite];
const fields = (...names: string[]): Rule => [
  `{ ${names.join(', ')} }`,
  (value) => isRecord(value) && names.every((name) => value[name] !== undefined),
];
const or = ([expected, accepts]: Rule, other: unknown): Rule => [
  `${expected} or ${brief(other)}`,
  (value) => value === other || accepts(value),
];
const STORE = { get: fields('value', 'version'), put: NUMBER, append: NUMBER, 'put-if': or(NUMBER, false) };

/** The key is `step`, because a user's model may share a name with ours, or be ours with another initial state. */
const OUTPUTS = new Map<unknown, Readonly<Record<string, Rule>>>([
  [models.counter.step, { add: ANY, read: NUMBER }],
  [models.kv.step, { get: STRING, put: ANY, append: ANY, cas: BOOLEAN }],
  [models.lease.step, { acquire: fields('token'), renew: BOOLEAN, release: BOOLEAN }],
  [models.mutex.step, { lock: ANY, trylock: BOOLEAN, unlock: ANY }],
  [models.queue.step, { enqueue: ANY, dequeue: or(fields('value'), 'empty') }],
  [models.register.step, { read: fields('value'), write: ANY, cas: BOOLEAN }],
  [models.set.step, { add: ANY, remove: ANY, contains: BOOLEAN }],
  [models.store.step, STORE],
  [models.transactions.step, { ...STORE, transact: fields('hasCommitted', 'entries') }],
  [models.versionedKv.step, { get: STORE.get, put: BOOLEAN }],
]);

/** True if one of our models accepts this operation in any state, so that only a later read can show a mistake. */
export function isBlindWrite(model: models.SomeModel, input: unknown): boolean {
  return OUTPUTS.has(model.step) && model.step !== models.mutex.step && outputRule(model, input) === ANY;
}

/** Returns the rule for an operation's output, or a message if one of our models has no such input. */
export function outputRule({ name, step }: models.SomeModel, input: unknown): Rule | string {
  const rules = OUTPUTS.get(step);
  if (rules === undefined) return ANY;
  const { op, key } = isRecord(input) ? input : {};
  const rule = typeof key === 'string' || op === 'transact' ? rules[String(op)] : undefined;
  const ops = Object.keys(rules).join(', ');
  return (
    rule ??
    `The model ${name} has no input ${brief(input)}. It needs a string as key, and one of ${ops} as op.`
  );
}
