import { OutcomeUnknown } from '@lockstep/api';
import type { Host, KvClerk, KvImplementation } from '@lockstep/api';
import type { StoreInput, StoreOutput } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import { shownKey } from '@lockstep/test-harness/suite';
import type { BootContext } from '@lockstep/test-harness/suite';
import { ClientMachine, RecordedClerk, Recorder, TRACE } from '@lockstep/test-harness/services';
import type { Task as TaskOf } from '@lockstep/test-harness/services';
import { Locker } from './locker.ts';
import type { KvObservation } from './seen.ts';
import { STORE_SCOPE } from './scopes.ts';
import type { KvSettings } from './settings.ts';
import { say } from './words.ts';

/** A piece of work that a client does with the store. */
export type Task = TaskOf<Client>;

/** One boot of a client machine. It records every operation. */
export class Client extends ClientMachine {
  /** The lock handles that this boot has created. */
  readonly lockers: Locker[] = [];
  readonly #context: BootContext<KvObservation>;
  readonly #implementation: KvImplementation;
  readonly #scope: Host;
  readonly #recorder: Recorder<StoreInput, StoreOutput>;
  #made = 0;

  constructor(context: BootContext<KvObservation>, implementation: KvImplementation) {
    super(context.host.clock);
    this.#context = context;
    this.#implementation = implementation;
    this.#scope = context.host.scope(STORE_SCOPE);
    const name = `${context.host.id}.${context.boot}`;
    this.#recorder = new Recorder(name, (seen) => context.observe(seen), describe, context.show);
  }

  /** The number of operations that have returned. */
  get returned(): number {
    return this.#recorder.returned;
  }

  /** An operation that hasn't ended. A machine that waits for a lock may always have one, so it reports none. */
  get awaited(): string | Sentence | undefined {
    return this.lockers.some(({ state }) => state === 'acquiring') ? undefined : this.#recorder.awaited;
  }

  /** Creates another clerk on this machine. */
  makeClerk(): RecordedClerk {
    const name = this.#name();
    const { isDrawn }: KvSettings = this.#context.settings;
    const { servers } = this.#context;
    // The order of the servers has no meaning, so each clerk may get a different one.
    const from = isDrawn === true ? this.#made % servers.length : 0;
    const clerk = this.#implementation.clerk(this.#scope, [
      ...servers.slice(from),
      ...servers.slice(0, from),
    ]);
    return new RecordedClerk(clerk, (input, ask) => this.#record(name, input, ask));
  }

  /** Creates a lock handle that uses `clerk`. */
  makeLock(clerk: KvClerk, name: string): Locker {
    const holder = this.#name();
    const lock = this.#implementation.lock(this.#scope, this.#clerkOfLock(clerk, name), name);
    const locker = new Locker(lock, name, holder, (seen) => this.#context.observe(seen));
    this.lockers.push(locker);
    return locker;
  }

  /** Notes that the test makes a write to `key` throw `OutcomeUnknown`. */
  readonly doubted = (key: string): void => this.#context.peek?.({ kind: 'doubted', key });

  /** Reports a breach of the contract, which ends the run. */
  misused(what: string | Sentence): void {
    this.#context.observe({ kind: 'misused', what });
  }

  /**
   * An operation with an unknown outcome is recorded as never returning. That's only allowed if clerks may be
   * forgotten.
   */
  async #record<Output extends StoreOutput>(
    client: string,
    input: StoreInput,
    ask: () => Promise<Output>,
  ): Promise<Output> {
    try {
      return await this.#recorder.record(client, input, ask);
    } catch (error) {
      if (!(error instanceof OutcomeUnknown)) throw error;
      for (const [id, open] of this.#recorder.open)
        if (open === input) this.#context.peek?.({ kind: 'abandoned', id });
      this.#context.observe({ kind: 'unknown', text: say('its outcome', { operation: describe(input) }) });
      const { maxClerks }: KvSettings = this.#context.settings;
      if (maxClerks === undefined) this.misused(say('unknown outcome', { operation: describe(input) }));
      throw error;
    }
  }

  /**
   * Wraps the clerk for a lock. If the lock got the recording clerk itself, it could tamper with what the judges see.
   */
  #clerkOfLock(clerk: KvClerk, name: string): KvClerk {
    const { isDrawn, checksLockKeys = isDrawn }: KvSettings = this.#context.settings;
    const own = (key: string): string => {
      if (checksLockKeys === true && key !== name && !key.startsWith(`${name}/`))
        this.misused(say('key of another', { lock: name, key }));
      return key;
    };
    return Object.freeze({
      get: (key: string) => clerk.get(own(key)),
      put: (key: string, value: string) => clerk.put(own(key), value),
      append: (key: string, value: string) => clerk.append(own(key), value),
      putIf: (key: string, value: string, version: number) => clerk.putIf(own(key), value, version),
    });
  }

  #name(): string {
    return `${this.#scope.id}.${this.#context.boot}.${++this.#made}`;
  }
}

/** Formats an operation, with its result if it has one. */
export function describe(input: StoreInput, output?: StoreOutput): string | Sentence {
  const { op, key } = input;
  const value = op === 'get' ? '' : brief(input.value);
  const condition = op === 'put-if' ? `, version ${input.version}` : '';
  const asked =
    typeof value === 'string'
      ? `${op}(${shownKey(key)}${value && `, ${value}`}${condition})`
      : say('padded write', { op, key: shownKey(key), value, condition });
  return output === undefined ? asked : TRACE.say('gives', { operation: asked, answer: show(output) });
}

function show(output: StoreOutput): Sentence {
  if (output === false) return say('another version', {});
  return typeof output === 'number'
    ? say('version', { version: output })
    : say('value', { value: brief(output.value), version: output.version });
}

/** Abbreviates a value to its end, where the latest append is. If the end is only padding, it shows the start. */
function brief(value: string): string | Sentence {
  if (value.length <= 40) return `"${value}"`;
  const ends = { start: value.slice(0, 24), end: value.slice(-38) };
  return value.startsWith('<') && !ends.end.includes('>') ? say('padded value', ends) : `"…${ends.end}"`;
}
