import { slowDisk, uniformDelay, type DiskModel, type NetworkModel } from '@lockstep/simulator/faults';
import { inspect } from 'node:util';
import type { Faults, SimulationOptions } from './types.ts';

/** Describes and tests the values that are allowed. */
export type Rule = readonly [expected: string, accepts: (value: unknown) => boolean];

const isFunction = (value: unknown): boolean => typeof value === 'function';
/** True for an object that isn't an array. */
export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const having =
  (method: string) =>
  (value: unknown): boolean =>
    isRecord(value) && isFunction(value[method]);

const FUNCTION: Rule = ['a function', isFunction];
/** Accepts any string. */
export const STRING: Rule = ['a string', (value) => typeof value === 'string'];
/** Accepts both booleans. */
export const BOOLEAN: Rule = ['true or false', (value) => typeof value === 'boolean'];
const COUNT: Rule = ['a positive integer', (value) => Number.isSafeInteger(value) && Number(value) > 0];

const OPTIONS: Record<keyof SimulationOptions, Rule> = {
  server: FUNCTION,
  client: FUNCTION,
  servers: COUNT,
  clients: COUNT,
  invariants: [
    'an object of functions',
    (value) => isRecord(value) && Object.values(value).every(isFunction),
  ],
  model: ['a model with a step function', having('step')],
  faults: [
    "true, false, 'harsh' or an object",
    (value) => value === 'harsh' || typeof value === 'boolean' || isRecord(value),
  ],
  script: FUNCTION,
  intended: ['a list of strings', (value) => Array.isArray(value) && value.every(STRING[1])],
  network: ['a network such as uniformDelay(1, 10)', having('request')],
  disk: ['a disk such as disk({ writeMs: [2, 20] })', having('survives')],
  timeLimitMs: COUNT,
  seeds: COUNT,
  seed: ['a number or a string', (value) => Number.isFinite(value) || typeof value === 'string'],
  shrink: BOOLEAN,
  name: STRING,
};

/** See `Test.timeLimitMs`. */
const DEFAULT_TIME_LIMIT_MS = 120_000;

const HARSH_KINDS = {
  delays: BOOLEAN,
  duplicates: BOOLEAN,
  slowDisks: BOOLEAN,
  pauses: BOOLEAN,
  clockJumps: BOOLEAN,
};

const FAULTS: Record<keyof Faults, Rule> = {
  forMs: COUNT,
  crashes: BOOLEAN,
  maxDown: COUNT,
  partitions: BOOLEAN,
  loss: BOOLEAN,
  harsh: BOOLEAN,
  ...HARSH_KINDS,
};

/** Rejects wrong options. Test runners don't check types, and a misspelled `invariants` would pass any code. */
export function checkOptions(options: SimulationOptions): void {
  if (isRecord(options)) checkFields(options, OPTIONS, '');
  if (options?.server === undefined || options.script === undefined)
    throw new TypeError('simulate() takes one object, with at least the functions server and script.');
  if (isRecord(options.faults)) checkFields(options.faults, FAULTS, 'faults.');
  const faults = faultsOf(options) ?? {};
  const kind = Object.keys(HARSH_KINDS).find((name) => Reflect.get(faults, name) !== undefined);
  if (kind !== undefined && faults.harsh !== true)
    throw new TypeError(`The option faults.${kind} needs faults.harsh: true.`);
  const { timeLimitMs = DEFAULT_TIME_LIMIT_MS } = options;
  if (faults.harsh === true && (faults.forMs ?? 0) >= timeLimitMs)
    throw new TypeError(`The option faults.forMs must be less than timeLimitMs, which is ${timeLimitMs}.`);
  if (options.clients !== undefined && options.client === undefined)
    throw new TypeError('The option clients needs the function client, which starts one.');
}

function checkFields(given: object, rules: Readonly<Record<string, Rule>>, prefix: string): void {
  for (const [name, value] of Object.entries(given)) {
    const [expected, accepts] = rules[name] ?? [];
    if (accepts === undefined)
      throw new TypeError(`simulate() has no option ${prefix}${name}. Use ${Object.keys(rules).join(', ')}.`);
    if (value !== undefined && !accepts(value))
      throw new TypeError(`The option ${prefix}${name} must be ${expected}, not ${inspect(value)}.`);
  }
}

/** Expands the short forms of the option `faults`. */
export function faultsOf({ faults = false }: SimulationOptions): Faults | undefined {
  if (faults === false) return undefined;
  return typeof faults === 'object' ? faults : { harsh: faults === 'harsh' };
}

/** Lists the seeds to run. */
export function* seedsOf({ seed, seeds = 100 }: SimulationOptions): Generator<string> {
  const only = seed ?? (process.env['LOCKSTEP_SEED']?.trim() || undefined);
  if (only !== undefined) return yield String(only);
  const count = process.env['LOCKSTEP_SEEDS'] || seeds;
  const [expected, accepts] = COUNT;
  if (!accepts(Number(count)))
    throw new TypeError(`LOCKSTEP_SEEDS must be ${expected}, not ${inspect(count)}.`);
  for (let next = 1; next <= Number(count); next++) yield String(next);
}

/** The world without faults. */
export interface FaultFreeWorld {
  readonly network: NetworkModel;
  readonly disk: DiskModel;
}

/** Returns the user's network and disk, or the defaults. */
export function faultFreeWorld({
  network = uniformDelay(1, 10),
  disk = slowDisk(),
}: SimulationOptions): FaultFreeWorld {
  return { network, disk };
}
