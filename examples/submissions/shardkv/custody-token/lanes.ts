import type { Host } from '@lockstep/api';

/** Identifies one client request, including its retries. */
export interface Ticket {
  readonly lane: string;
  readonly seq: number;
}

/**
 * Numbers a client's requests. Concurrent operations use separate lanes, and each lane runs one request at a time. So
 * a server only has to remember each lane's last request, and clients never have to acknowledge results.
 */
export class Lanes {
  readonly #client: string;
  readonly #free: { name: string; seq: number }[] = [];
  #made = 0;

  constructor(host: Host) {
    const digits = (): string => host.random.integer(0, 2 ** 31 - 1).toString(36);
    this.#client = `${host.id}-${digits()}${digits()}`;
  }

  async use<T>(work: (ticket: Ticket) => Promise<T>): Promise<T> {
    const lane = this.#free.pop() ?? { name: `${this.#client}.${this.#made++}`, seq: 0 };
    lane.seq++;
    try {
      return await work({ lane: lane.name, seq: lane.seq });
    } finally {
      this.#free.push(lane);
    }
  }
}
