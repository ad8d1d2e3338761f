/** The shape of a synthetic key/value history. */
interface Shape {
  readonly operations: number;
  /** At any moment, half of the clients have an operation in flight. */
  readonly clients: number;
  readonly keys: number;
  /** The number of distinct values written. */
  readonly values: number;
}

/** Generates a linearizable history as JSON lines. Operation n takes effect at time n. */
export function historyOf({ operations, clients, keys, values }: Shape): string {
  const store = new Map<string, string>();
  const lines = Array.from({ length: operations }, (_, n) => {
    // Multiples of the golden ratio are evenly spread and deterministic.
    const drawn = (n * 0.618_033_988_749) % 1;
    const key = `k${Math.floor(drawn * keys)}`;
    const op = ['get', 'put', 'append'][Math.floor(drawn * 3_000) % 3];
    const [seen = '', arg] = [store.get(key), `${n % values};`];
    if (op !== 'get') store.set(key, op === 'put' ? arg : `${seen}${arg}`);
    // This client's next operation is number n + clients.
    const half = drawn * (clients / 2 - 1);
    const told = op === 'get' ? { out: seen } : { arg, out: null };
    return JSON.stringify({ client: n % clients, key, op, ...told, call: n - half, ret: n + half });
  });
  return `${lines.join('\n')}\n`;
}
