import type { NodeId } from '@lockstep/api';
import type { Received, Replied, Returned, Sent, Stamp, Wait } from '../trace/record.ts';
import type { World } from './world.ts';

/** How many ended waits we keep at least. A failure is at the end, so we drop the oldest. */
const CAPACITY = 30_000;

/** An old wait that took this long is kept anyway, as long as there is room. */
const LONG_MS = 100;

/** Records what the nodes wait for, and which wait led to which. It never affects the run. */
export class WaitLog {
  readonly #world: World;
  #ended: Wait[] = [];
  readonly #open = new Map<object, Wait>();
  readonly #inFlight = new WeakMap<Sent | Replied, Wait>();
  /** The wait whose end started the current step. */
  #woken: { readonly sequence: number; readonly by: Wait } | undefined;

  constructor(world: World) {
    this.#world = world;
  }

  /** See `RunRecord.waits`. Open waits are copied, because a run may go on after its verdict. */
  get all(): Wait[] {
    const open = [...this.#open.values()].map((wait) => ({ ...wait }));
    return [...this.#ended, ...open, ...(this.#world.recorder?.lines?.suspended ?? [])];
  }

  /** @param id identifies the wait until it ends. */
  begin(id: object, node: NodeId, what: Pick<Wait, 'kind' | 'name' | 'ms' | 'call'>): void {
    this.#open.set(id, this.#startingNow(node, what));
  }

  /** The current event ends a wait, and wakes its node. */
  end(id: object, error?: string): void {
    const wait = this.#open.get(id);
    if (wait === undefined) return;
    this.#open.delete(id);
    wait.error = error;
    this.#wake(wait, { node: wait.node, atMs: this.#world.nowUs / 1000, event: this.#world.cause });
  }

  cancel(id: object): void {
    this.#open.delete(id);
  }

  crashed(node: NodeId): void {
    for (const [id, wait] of this.#open) if (wait.node === node) this.#open.delete(id);
  }

  sent(call: Sent): void {
    this.begin(call, call.node, { kind: 'call', call });
  }

  replied(reply: Replied): void {
    if (this.#open.has(reply.call))
      this.#inFlight.set(reply, this.#startingNow(reply.node, { kind: 'reply', call: reply.call }));
  }

  received(fact: Received): void {
    const wait = this.#open.get(fact.call) ?? this.#inFlight.get(fact.call);
    if (wait !== undefined) this.#wake({ ...wait, kind: 'request' }, fact);
  }

  returned(fact: Returned): void {
    const [call, reply] = [this.#open.get(fact.call), this.#inFlight.get(fact.reply)];
    this.#inFlight.delete(fact.reply);
    if (call === undefined || reply === undefined) return;
    this.end(fact.call);
    this.#wake({ ...reply, lines: call.lines }, fact);
  }

  /** A call ends without a reply. Its request may still arrive. */
  timedOut(call: Sent): void {
    const wait = this.#open.get(call);
    if (wait !== undefined && call.received === undefined) this.#inFlight.set(call, wait);
    this.end(call);
  }

  #startingNow(node: NodeId, { kind, name, ms, call }: Pick<Wait, 'kind' | 'name' | 'ms' | 'call'>): Wait {
    const { nowUs, cause: event, sequence, recorder } = this.#world;
    const before = this.#woken?.sequence === sequence ? this.#woken.by : undefined;
    const own = recorder?.lines?.waiting() ?? [];
    // The lab does long work in slices, and the student's code starts only the first.
    const lines = own.length === 0 && kind === 'work' && before?.kind === kind ? before.lines : own;
    const cause = before?.ended?.event ?? 0;
    return { kind, name, ms, call, node, atMs: nowUs / 1000, event, lines, cause };
  }

  #wake(wait: Wait, ended: Stamp): void {
    wait.ended = ended;
    this.#woken = { sequence: this.#world.sequence, by: wait };
    if (this.#ended.push(wait) < 3 * CAPACITY) return;
    const long = this.#ended
      .slice(0, -CAPACITY)
      .filter((old) => (old.ended?.atMs ?? 0) - old.atMs >= LONG_MS);
    this.#ended = [...long.slice(-CAPACITY), ...this.#ended.slice(-CAPACITY)];
  }
}
