import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/linearizability';
import type { Causality, Mark, Occurrence } from '@lockstep/test-harness/suite';
import { formatMs } from '@lockstep/test-harness/suite';
import type { OutputMade } from '../src/seen.ts';
import { say } from '../src/words.ts';
import type { MachineRecord } from './record.ts';

/** If a new primary stops replaying early after this many ms, the cause may be a timeout. */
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

  /** Explains why the live machine never sends a packet that has already gone out. */
  whyGone(number: number, live: MachineRecord | undefined): Sentence {
    const departure = this.#left.get(number);
    if (departure === undefined || live === undefined || live === departure.from || this.#past === undefined)
      return say('left before the backup had it', {});
    const { atMs, count, heardFrom } = departure;
    const between = { from: departure.from.node, live: live.node };
    if (atMs > live.liveSinceMs) return say('sent by a past primary', between);
    if (heardFrom.has(live.node)) {
      const at = live.ownSince ?? live.count;
      const why = say('left the log', { live: live.node, at, sent: count });
      const { announced, liveSinceMs } = live;
      if (announced === undefined || announced.atMs - liveSinceMs < LONG_REPLAY_MS) return why;
      const times = { won: formatMs(liveSinceMs), gap: formatMs(announced.atMs - liveSinceMs) };
      return say('replayed for', { why, live: live.node, ...times, count: announced.count });
    }
    return say(live.isCopy ? 'did not wait' : 'left before it was known', between);
  }

  eventsOf(number: number, live: MachineRecord | undefined): Occurrence[] {
    const departure = this.#left.get(number);
    if (departure === undefined) return [];
    const { from, atMs } = departure;
    return unacknowledged({ from, atMs, madeAtMs: from.madeAtMs.get(number) ?? atMs }, live);
  }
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
