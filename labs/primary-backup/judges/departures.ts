import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Causality, Mark, Occurrence, Violation } from '@lockstep/test-harness/suite';
import { formatMs } from '@lockstep/test-harness/suite';
import type { Cause, DeviceCauses } from '../explain/causes.ts';
import type { OutputMade } from '../src/seen.ts';
import { broken, say } from '../src/words.ts';
import type { MachineRecord } from './record.ts';

/** If a new primary replays for at least this many ms and then stops too soon, the cause may be a timeout. */
const LONG_REPLAY_MS = 100;

/** Records which machine sent a packet, and which servers could have acknowledged it by then. */
interface Departure {
  readonly from: MachineRecord;
  readonly atMs: number;
  /** The instruction count at which the guest sent it. */
  readonly count: number;
  readonly heardFrom: ReadonlySet<NodeId>;
}

/**
 * Records when each packet was sent and which servers knew about it. This explains why a new primary lacks a packet.
 */
export class Departures {
  readonly #servers: readonly NodeId[];
  readonly #past: Causality | undefined;
  readonly #made = new Map<string, { readonly count: number; readonly mark: Mark | undefined }>();
  readonly #left = new Map<number, Departure>();

  constructor(servers: readonly NodeId[], past: Causality | undefined) {
    this.#servers = servers;
    this.#past = past;
  }

  made({ id, node }: MachineRecord, { number, count }: OutputMade): void {
    this.#made.set(`${id} ${number}`, { count, mark: this.#past?.mark(node) });
  }

  left(from: MachineRecord, number: number, atMs: number): void {
    const { count = 0, mark } = this.#made.get(`${from.id} ${number}`) ?? {};
    const heardFrom = this.#servers.filter(
      (server) =>
        server !== from.node && mark !== undefined && this.#past?.hasHeard(from.node, server, mark) === true,
    );
    this.#left.set(number, { from, atMs, count, heardFrom: new Set(heardFrom) });
  }

  /**
   * Explains why the live machine never sends a packet that has already gone out.
   *
   * @param claim says what became of a machine's claim of the newest epoch.
   */
  whyGone(
    number: number,
    live: MachineRecord | undefined,
    claim: (from: MachineRecord) => Sentence | '',
  ): Cause {
    const departure = this.#left.get(number);
    if (departure === undefined || live === undefined || live === departure.from || this.#past === undefined)
      return { why: say('left before the backup had it', {}) };
    const { from, atMs, count, heardFrom } = departure;
    const between = { from: from.node, live: live.node };
    if (atMs > live.liveSinceMs)
      return { why: say('sent by a past primary', { ...between, claim: claim(from) }) };
    if (heardFrom.has(live.node)) return { why: stoppedEarly(live, count) };
    return {
      why: say(live.copy === undefined ? 'left before it was known' : 'did not wait', between),
      lead: { kind: 'unacknowledged', node: from.node, sinceMs: from.madeAtMs.get(number) ?? atMs, atMs },
    };
  }

  eventsOf(number: number, live: MachineRecord | undefined): Occurrence[] {
    const departure = this.#left.get(number);
    if (departure === undefined) return [];
    const { from, atMs } = departure;
    return unacknowledged({ from, atMs, madeAtMs: from.madeAtMs.get(number) ?? atMs }, live);
  }
}

/** Describes a successor that went live before its guest had reached the instruction `sent`. */
function stoppedEarly(live: MachineRecord, sent: number): Sentence {
  const why = say('left the log', { live: live.node, at: live.ownSince ?? live.count, sent });
  const { announced, liveSinceMs } = live;
  if (announced === undefined || announced.atMs - liveSinceMs < LONG_REPLAY_MS) return why;
  const times = { won: formatMs(liveSinceMs), gap: formatMs(announced.atMs - liveSinceMs) };
  return say('replayed for', { why, live: live.node, ...times, count: announced.count });
}

/** Explains why a packet was never sent: whether each primary tried to send it, and how the live server got it. */
export function whyNeverSent(
  number: number,
  live: MachineRecord,
  primaries: readonly MachineRecord[],
  devices: DeviceCauses | undefined,
): Sentence[] {
  const sends = primaries
    .filter(({ outputs }) => outputs.has(number))
    .flatMap((machine) => devices?.describeSends(machine, number) ?? []);
  const madeMs = live.madeAtMs.get(number) ?? 0;
  const values = { live: live.node, made: formatMs(madeMs), won: formatMs(live.liveSinceMs) };
  if (live.copy !== undefined && number <= live.copy.outputs)
    return [...sends, say('made before the copy', { ...values, saved: formatMs(live.copy.savedMs) })];
  const isReplayed = live.model !== undefined && live.model.outputs.get(number) === live.outputs.get(number);
  return [...sends, say(isReplayed ? 'made in a replay' : 'made while live', values)];
}

/** Reports a packet that one server sent twice without a failover in between. */
export function sentTwice(machine: MachineRecord, number: number, firstMs: number): Violation {
  const { node, copy, madeAtMs } = machine;
  // The copy may have listed the packet as unsent, although the replay produces it again.
  const originalMs = machine.model?.madeAtMs.get(number) ?? Infinity;
  const isDuringCopy = copy !== undefined && number > copy.outputs && originalMs <= copy.restoredMs;
  const why = isDuringCopy
    ? say('made during the copy', { node, saved: formatMs(copy.savedMs), made: formatMs(originalMs) })
    : say('first sent', { at: formatMs(firstMs) });
  const events = [firstMs, madeAtMs.get(number) ?? firstMs].map((atMs) => ({ node, atMs }));
  return broken('no packet twice/again', { node, number, why }, { events });
}

/** Points to the moment when the primary released an output that its successor hadn't acknowledged yet. */
export function unacknowledged(
  {
    from,
    atMs,
    madeAtMs,
  }: { readonly from: MachineRecord; readonly atMs: number; readonly madeAtMs: number },
  live: MachineRecord | undefined,
): Occurrence[] {
  if (live === undefined || live === from) return [];
  return [{ node: from.node, atMs, needed: { from: live.node, sinceMs: madeAtMs } }];
}
