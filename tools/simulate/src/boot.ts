import { copyOf } from '@lockstep/api';
import type { BootContext } from '@lockstep/simulator/suite';
import type { Audit } from './audit.ts';
import { brief } from './brief.ts';
import type { Machine } from './globals/functions.ts';
import { runReadOnly } from './guard.ts';
import { checkBytes } from './argument-checks.ts';

/** One boot of a node that has started. */
export class Boot {
  /** What the user's function returned. */
  readonly node: unknown;
  /** The node as conditions get it. */
  readonly view: unknown;
  readonly #context: BootContext;
  readonly #machine: Machine;
  readonly #audit: Audit;
  /** The last result of the node's `inspect()`, if the run is recorded. */
  #shown: string | undefined;

  constructor(node: unknown, context: BootContext, machine: Machine, audit: Audit) {
    this.node = node;
    this.#context = context;
    this.#machine = machine;
    this.#audit = audit;
    this.view = audit.findings.bindsClocks ? onItsClock(node, machine) : node;
  }

  /** Calls a method for the script, and adds the outcome to the trace. `origin` has the script's line. */
  call(name: string, args: readonly unknown[], label: string, origin?: Error): Promise<unknown> {
    const { host, role } = this.#context;
    const method = this.#method(name);
    // This ends the run. A rejection wouldn't, if the script ignores failed calls.
    if (method === undefined) {
      const error = new TypeError(`${host.id} has no method ${name}(). Return it from the function ${role}.`);
      throw Object.assign(error, origin && { stack: origin.stack });
    }
    return this.#traced(label, async () => {
      const result = await method(...args);
      checkBytes(this.#audit, name, result, origin);
      return copyOf(result, `the result of ${name}()`);
    });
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
      const value = runReadOnly(this.#machine, () => this.#method('inspect')?.());
      return value === undefined ? undefined : brief(value);
    } catch (error) {
      return brief(error);
    }
  }

  /** Records the node's state for the report. */
  showState(): void {
    const { show, peek, boot, host } = this.#context;
    if (show === undefined) return;
    const state = this.state();
    if (state === undefined || state === this.#shown) return;
    // The page puts this after the message that caused it, which names two nodes.
    const news =
      this.#shown === undefined && boot > 1
        ? 'restarts after a crash with the state'
        : `the state of ${host.id} is`;
    this.#shown = state;
    show('state', state, `${news} ${state}`);
    peek?.({ kind: 'state', text: state });
  }

  #method(name: string): ((...args: readonly unknown[]) => unknown) | undefined {
    const method: unknown = Reflect.get(Object(this.node), name);
    return typeof method === 'function' ? method.bind(this.node) : undefined;
  }
}

/** A condition looks at all nodes in one node's event, but each method and getter must read its own node's clock. */
function onItsClock(node: unknown, machine: Machine): unknown {
  if (typeof node !== 'object' || node === null) return node;
  const get = (_: object, key: string | symbol): unknown => {
    const member: unknown = runReadOnly(machine, () => Reflect.get(node, key));
    if (typeof member !== 'function' || key === 'constructor') return member;
    return (...args: unknown[]) => runReadOnly(machine, () => Reflect.apply(member, node, args));
  };
  // A proxy can't replace the methods of a frozen target.
  return new Proxy(Object.isFrozen(node) ? Object.create(node) : node, { get });
}
