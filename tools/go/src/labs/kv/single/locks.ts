import { NOT_IMPLEMENTED } from '../../../run/judging.ts';
import type { Result } from '../clerks.ts';
import { clerkName, type Call, type Clients } from './clients.ts';
import { broken, say } from './words.ts';

/** One of the solution's locks. */
export interface Lock {
  readonly clerk: number;
  acquire(): Promise<void>;
  release(): Promise<void>;
}

/** An operation that a lock has asked of its clerk; see guest/single/locks.go. */
interface Request {
  readonly ID: number;
  readonly Clerk: number;
  readonly Method: 'Get' | 'Put';
  readonly Key: string;
  readonly Value: string;
  readonly Version: number;
}

type Around = (put: () => Promise<Result>) => Promise<unknown>;

/** Many locks poll without a pause, which would take long to simulate. So a long wait polls less and less often. */
const PACE = { free: 4, stepMs: 4, mostMs: 500 };

/** The locks of a run. Their operations go to the solution's own clerks, and the judges see them. */
export class Locks {
  readonly #clients: Clients;
  /** For each clerk, the number of operations since the test last called one of its locks. */
  readonly #counts = new Map<number, number>();
  readonly #arounds = new Map<number, Around>();
  #made = 0;

  constructor(clients: Clients) {
    this.#clients = clients;
    clients.run.hasLocks = true;
    void this.#listen();
  }

  /** Makes a lock, by default with a new clerk. */
  async make(name: string, shared?: number): Promise<Lock> {
    const clients = this.#clients;
    const clerk = shared ?? (await clients.clerk());
    const lock = ++this.#made;
    const holder = clerkName(clerk);
    const invoke = async (method: string): Promise<void> => {
      this.#counts.set(clerk, 0);
      await clients.awaited(`${method}() [${holder}]`, clients.go.invoke(method, { lock, clerk, name }));
    };
    const observe = (kind: 'acquired' | 'releasing'): void => {
      const seen = { kind, lock: name, holder, text: say(kind, { holder, lock: name }) };
      clients.context.observe(seen);
    };
    const isUsed = new Set<string>();
    const use = async (method: string): Promise<void> => {
      await invoke(method);
      // A lock may leave its Put to a goroutine, which has asked for it by now.
      if (!isUsed.has(method) && this.#counts.get(clerk) === 0) await clients.sleep(1);
      if (!isUsed.has(method) && this.#counts.get(clerk) === 0)
        await clients.fail(broken('not implemented/lock', { method }, NOT_IMPLEMENTED));
      isUsed.add(method);
    };
    await invoke('MakeLock');
    return {
      clerk,
      acquire: () => use('Acquire').then(() => observe('acquired')),
      // Another clerk may get the lock before the reply arrives.
      release: () => (observe('releasing'), use('Release')),
    };
  }

  /** Lets a test act before and after a lock's next Put. The lock sees only a slow call. */
  aroundNextPut({ clerk }: Lock, around: Around): void {
    this.#arounds.set(clerk, around);
  }

  async #listen(): Promise<never> {
    for (;;) void this.#serve(await this.#clients.go.invoke('next request'));
  }

  async #serve(request: Request): Promise<void> {
    const { ID, Clerk: clerk, Method, Key: key, Value: value, Version: version } = request;
    const clients = this.#clients;
    const count = (this.#counts.get(clerk) ?? 0) + 1;
    this.#counts.set(clerk, count);
    if (count > PACE.free) await clients.sleep(Math.min((count - PACE.free) * PACE.stepMs, PACE.mostMs));
    const call: Call =
      Method === 'Get' ? { clerk, op: 'get', key } : { clerk, op: 'put-if', key, value, version };
    const run = (): Promise<Result> => clients.record(call, () => clients.go.invoke('run request', ID));
    const around = Method === 'Put' ? this.#arounds.get(clerk) : undefined;
    if (around !== undefined) this.#arounds.delete(clerk);
    await (around?.(run) ?? run());
    await clients.go.invoke('end request', ID);
  }
}
