import type { NodeId } from '@lockstep/api';
import type { Causality, Mark, Occurrence } from '@lockstep/test-harness/suite';
import type { OutputMade } from '../src/seen.ts';
import type { MachineRecord } from './record.ts';

/** Records which machine sent a packet, and which servers could have acknowledged it by then. */
interface Departure {
  readonly from: MachineRecord;
  readonly atMs: number;
  readonly heardFrom: ReadonlySet<NodeId>;
}

/** Records when each packet was sent, and which servers knew about it. The record of a run doesn't show that. */
export class Departures {
  readonly #servers: readonly NodeId[];
  readonly #past: Causality | undefined;
  readonly #made = new Map<string, Mark | undefined>();
  readonly #left = new Map<number, Departure>();

  constructor(servers: readonly NodeId[], past: Causality | undefined) {
    this.#servers = servers;
    this.#past = past;
  }

  made({ id, node }: MachineRecord, { number }: OutputMade): void {
    this.#made.set(`${id} ${number}`, this.#past?.mark(node));
  }

  left(from: MachineRecord, number: number, atMs: number): void {
    const mark = this.#made.get(`${from.id} ${number}`);
    const heardFrom = this.#servers.filter(
      (server) =>
        server !== from.node && mark !== undefined && this.#past?.hasHeard(from.node, server, mark) === true,
    );
    this.#left.set(number, { from, atMs, heardFrom: new Set(heardFrom) });
  }

  /** True if the live machine's server could have acknowledged a packet before it went out. */
  isAcknowledged(number: number, live: MachineRecord | undefined): boolean {
    return this.#left.get(number)?.heardFrom.has(live?.node ?? '') === true;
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
