import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { BootContext } from '../suite/types.ts';
import type {
  BlockedGoroutine,
  ReceivedFact,
  RepliedFact,
  ReturnedFact,
  SentFact,
  Stamp,
  Wait,
} from '../trace/record.ts';
import { isOnlyTimed } from '../trace/record.ts';
import { say } from '../trace/words.ts';
import type { Incarnation } from './incarnation.ts';
import type { World } from './world.ts';

/** How many ended waits we keep at least. A failure is at the end, so we drop the oldest. */
const CAPACITY = 30_000;

/** An old wait that took this long is kept anyway, as long as there is room. */
const LONG_MS = 100;

/** The waits that a timer can end, most likely first. */
const TIMED: readonly ((wait: Wait) => boolean)[] = [
  isOnlyTimed,
  // A handler's timer is usually a timeout, and another goroutine has brought its result.
  ({ hasTimer, isHandler }) => hasTimer === true && isHandler !== true,
  ({ hasTimer }) => hasTimer === true,
  ...['select', 'receive', 'loop'].map((kind) => (wait: Wait) => wait.on === kind),
];

/** Records what the nodes wait for, and which wait led to which. It never affects the run. */
export class WaitLog {
  readonly #world: World;
  #ended: Wait[] = [];
  readonly #open = new Map<object, Wait>();
  readonly #wakings = new Map<string, Sentence>();
  readonly #inFlight = new WeakMap<SentFact | RepliedFact, Wait>();
  /** The event that started the current step, and the wait that it ended. A scheduler's timer ends none. */
  #woken: { readonly sequence: number; readonly event: number; readonly by?: Wait } | undefined;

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
    // Only explanations read the waits, and they need a trace too.
    if (this.#world.recorder !== undefined) this.#open.set(id, this.#startingNow(node, what));
  }

  /** The current event ends a wait, and wakes its node. */
  end(id: object, error?: string): void {
    const wait = this.#open.get(id);
    if (wait === undefined) return;
    this.#open.delete(id);
    wait.error = error;
    this.#wake(wait, { node: wait.node, atMs: this.#world.nowUs / 1000, event: this.#world.cause });
  }

  /** The current event ends no recorded wait: it's a scheduler's timer, or a sample has left out its call. */
  wakes(): void {
    this.#woken = { sequence: this.#world.sequence, event: this.#world.cause };
  }

  /** See `BootContext.switched`. */
  switchesOf(incarnation: Incarnation): BootContext['switched'] {
    return (woken, stopped) => {
      incarnation.hasScheduler = true;
      if (!incarnation.alive) return;
      if (woken.length > 0) this.#resume(woken);
      for (const blocked of stopped) {
        const lines = this.#world.recorder?.lines?.linesAt(blocked.stack) ?? [];
        if (lines[0] === undefined) continue;
        const { on, isNil, isHandler, hasTimer, isAfterCall } = blocked;
        // This runs for each switch of a goroutine, where spreading would be slow.
        const { nowUs, cause: event, sequence } = this.#world;
        const cause = this.#woken?.sequence === sequence ? this.#woken.event : 0;
        const [node, atMs] = [incarnation.node.id, nowUs / 1000];
        this.#open.set(blocked, {
          kind: 'blocked',
          node,
          atMs,
          event,
          cause,
          lines,
          on,
          isNil,
          isHandler,
          hasTimer,
          isAfterCall,
        });
        // A loop that goes back to its usual wait says nothing about the step.
        if (blocked.on === 'lock' || blocked.on === 'send') this.#world.recorder?.lines?.reached(lines[0]);
      }
    };
  }

  /** Only the goroutine that a timer woke continues a chain of causes. The others were woken by this step itself. */
  #resume(woken: readonly BlockedGoroutine[]): void {
    const { nowUs, sequence, recorder } = this.#world;
    const atMs = nowUs / 1000;
    const waits = woken.map((id) => this.#open.get(id)).filter((wait) => wait !== undefined);
    if (waits.length > 1) waits.sort((a, b) => a.atMs - b.atMs);
    for (const id of woken) this.#open.delete(id);
    const event = this.#woken?.sequence === sequence && this.#woken.by === undefined ? this.#woken.event : 0;
    const timed = event === 0 ? undefined : TIMED.find((test) => waits.some(test));
    const [first, ...rivals] = timed === undefined ? [] : waits.filter(timed);
    for (const wait of waits)
      if (wait !== first && (atMs - wait.atMs >= LONG_MS || rivals.includes(wait)))
        this.#keep({ ...wait, ended: { node: wait.node, atMs, event: -1 } });
    if (first === undefined) return;
    first.rivals = rivals.flatMap(({ lines: [line] }) =>
      line === undefined || line.id === first.lines[0]?.id ? [] : line,
    );
    if (first.lines[0] !== undefined && first.rivals.length === 0) recorder?.lines?.reached(first.lines[0]);
    this.#wake(first, { node: first.node, atMs, event });
    const values = { ms: Math.round((atMs - first.atMs) * 10) / 10, place: first.lines[0]?.name ?? '' };
    if (first.rivals.length > 0) return;
    // Code that polls wakes at the same place after the same time, again and again.
    const key = `${values.ms} ${values.place}`;
    const sentence = this.#wakings.get(key) ?? say('wakes', values);
    if (this.#wakings.size < CAPACITY) this.#wakings.set(key, sentence);
    recorder?.reword(event, sentence);
  }

  cancel(id: object): void {
    this.#open.delete(id);
  }

  crashed(node: NodeId): void {
    for (const [id, wait] of this.#open) if (wait.node === node) this.#open.delete(id);
  }

  sent(call: SentFact): void {
    this.begin(call, call.node, { kind: 'call', call });
  }

  replied(reply: RepliedFact): void {
    if (this.#open.has(reply.call))
      this.#inFlight.set(reply, this.#startingNow(reply.node, { kind: 'reply', call: reply.call }));
  }

  received(fact: ReceivedFact): void {
    const wait = this.#open.get(fact.call) ?? this.#inFlight.get(fact.call);
    if (wait !== undefined) this.#wake({ ...wait, kind: 'request' }, fact);
  }

  returned(fact: ReturnedFact): void {
    const [call, reply] = [this.#open.get(fact.call), this.#inFlight.get(fact.reply)];
    this.#inFlight.delete(fact.reply);
    if (call === undefined || reply === undefined) return;
    this.end(fact.call);
    this.#wake({ ...reply, lines: call.lines }, fact);
  }

  /** A call ends without a reply. Its request may still arrive. */
  timedOut(call: SentFact): void {
    const wait = this.#open.get(call);
    if (wait !== undefined && call.received === undefined) this.#inFlight.set(call, wait);
    this.end(call);
  }

  #startingNow(node: NodeId, { kind, name, ms, call }: Pick<Wait, 'kind' | 'name' | 'ms' | 'call'>): Wait {
    const { nowUs, cause: event, sequence, recorder } = this.#world;
    const { by: before, event: cause = 0 } = this.#woken?.sequence === sequence ? this.#woken : {};
    const own = recorder?.lines?.waiting() ?? [];
    // The lab does long work in slices, and the student's code starts only the first.
    const lines = own.length === 0 && kind === 'work' && before?.kind === kind ? before.lines : own;
    return { kind, name, ms, call, node, atMs: nowUs / 1000, event, lines, cause };
  }

  #wake(wait: Wait, ended: Stamp): void {
    wait.ended = ended;
    this.#woken = { sequence: this.#world.sequence, event: ended.event, by: wait };
    this.#keep(wait);
  }

  #keep(wait: Wait): void {
    if (this.#ended.push(wait) < 3 * CAPACITY) return;
    const long = this.#ended
      .slice(0, -CAPACITY)
      .filter((old) => (old.ended?.atMs ?? 0) - old.atMs >= LONG_MS);
    this.#ended = [...long.slice(-CAPACITY), ...this.#ended.slice(-CAPACITY)];
  }
}
