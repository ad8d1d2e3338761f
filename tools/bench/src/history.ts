import type { Random } from '@lockstep/api';

/** The shape of a synthetic history. */
interface Shape {
  readonly model: keyof typeof MODELS;
  readonly operations: number;
  /** At any moment, half of the clients have an operation in flight. */
  readonly clients: number;
  readonly keys: number;
  /** The number of distinct values written. */
  readonly values: number;
}

/** One line of a history's file. */
export interface HistoryLine extends Effect {
  readonly client: number;
  readonly key: string;
  readonly call: number;
  readonly ret: number;
}

interface Effect {
  readonly op: string;
  readonly arg?: unknown;
  readonly out?: unknown;
}

/** Performs one operation on one key. `choice` is 0, 1 or 2, and `value` is the value to write. */
type Perform = (choice: number, value: number) => Effect;

/** Each function creates the state of one key. */
const MODELS = {
  kv(): Perform {
    let text = '';
    return (choice, value) => {
      if (choice === 0) return { op: 'get', out: text };
      text = `${choice === 1 ? '' : text}${value};`;
      return { op: choice === 1 ? 'put' : 'append', arg: `${value};` };
    };
  },
  register(): Perform {
    let stored: number | null = null;
    return (choice, value) => {
      if (choice === 0) return { op: 'read', out: stored };
      stored = value;
      return { op: 'write', arg: value };
    };
  },
  queue(): Perform {
    const items: number[] = [];
    return (choice, value) => {
      // The consumers are faster than the producers, so the queue is often empty.
      if (choice < 2) return { op: 'dequeue', out: items.shift() ?? null };
      items.push(value);
      return { op: 'enqueue', arg: value };
    };
  },
  counter(): Perform {
    let count = 0;
    return (choice) => {
      count += choice;
      return choice === 0 ? { op: 'read', out: count } : { op: 'add', arg: choice };
    };
  },
};

/** Generates a linearizable history. Operation n takes effect at time n. */
export function historyOf(
  { model, operations, clients, keys, values }: Shape,
  random: Random,
): HistoryLine[] {
  const states = Array.from({ length: keys }, MODELS[model]);
  return Array.from({ length: operations }, (_, n) => {
    const key = random.integer(0, keys - 1);
    const effect = states[key]?.(random.integer(0, 2), n % values) ?? { op: '' };
    // This client's next operation is number n + clients.
    const half = Math.floor(random.uniform() * (clients / 2 - 1) * 64) / 64;
    return { client: n % clients, key: `k${key}`, ...effect, call: n - half, ret: n + half };
  });
}

/** Returns a history as JSON lines. */
export function asLines(history: readonly HistoryLine[]): string {
  return history.map((operation) => `${JSON.stringify(operation)}\n`).join('');
}
