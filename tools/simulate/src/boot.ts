import { copyOf } from '@lockstep/api';
import type { BootContext } from '@lockstep/simulator/suite';
import { fit } from '@lockstep/simulator/text';
import { inspect } from 'node:util';

const MAX_COLUMNS = 160;

/** Formats a value for one line of a report. */
export function brief(value: unknown): string {
  const options = { breakLength: Infinity, compact: true, depth: 3, maxArrayLength: 10 };
  return fit(value instanceof Error ? String(value) : inspect(value, options), MAX_COLUMNS);
}

/** One boot of a node that has started. */
export class Boot {
  /** What the user's function returned. */
  readonly node: unknown;
  readonly #context: BootContext;
  /** The last result of the node's `inspect()`, if the run is recorded. */
  #shown: string | undefined;

  constructor(node: unknown, context: BootContext) {
    this.node = node;
    this.#context = context;
  }

  /** Calls a method for the script, and adds the outcome to the trace. */
  call(name: string, args: readonly unknown[], label: string): Promise<unknown> {
    const { host, role } = this.#context;
    const method = this.#method(name);
    // This ends the run. A rejection wouldn't, if the script ignores failed calls.
    if (method === undefined)
      throw new TypeError(`${host.id} has no method ${name}(). Return it from the function ${role}.`);
    return this.#traced(label, async () => copyOf(await method(...args), `the result of ${name}()`));
  }

  async #traced(label: string, call: () => Promise<unknown>): Promise<unknown> {
    const { observe } = this.#context;
    try {
      const result = await call();
      observe({
        kind: 'returned',
        text: `${label} returns${result === undefined ? '' : ` ${brief(result)}`}`,
      });
      return result;
    } catch (error) {
      observe({ kind: 'threw', text: `${label} throws ${brief(error)}` });
      throw error;
    }
  }

  /** Formats what the node's `inspect()` returns now. */
  state(): string | undefined {
    try {
      const value = this.#method('inspect')?.();
      return value === undefined ? undefined : brief(value);
    } catch (error) {
      return brief(error);
    }
  }

  /** Records the node's state for the report. */
  showState(): void {
    const { show, peek, boot } = this.#context;
    if (show === undefined) return;
    const state = this.state();
    if (state === undefined || state === this.#shown) return;
    const verb = this.#shown === undefined && boot > 1 ? 'restarts after a crash with' : 'has';
    this.#shown = state;
    show('state', state, `${verb} the state ${state}`);
    peek?.({ kind: 'state', text: state });
  }

  #method(name: string): ((...args: readonly unknown[]) => unknown) | undefined {
    const method: unknown = Reflect.get(Object(this.node), name);
    return typeof method === 'function' ? method.bind(this.node) : undefined;
  }
}
