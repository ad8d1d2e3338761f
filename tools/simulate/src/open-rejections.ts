import type { NodeId } from '@lockstep/api';
import type { Audit } from './audit.ts';

const NAME = 'rejection before a crash';

/**
 * Finds crashes that may hide an unhandled rejection. Correct code can be about to handle it, as when it awaits two
 * promises in turn. So we repeat the run without that crash, and let the simulator see whether it does.
 */
export class OpenRejections {
  /** How many crashes hit a node with an unhandled rejection. */
  suspectCrashes = 0;
  readonly #open = new Map<Promise<unknown>, NodeId | undefined>();
  readonly #audit: Audit;
  readonly #skipFrom: number;

  /** @param skipFrom the number of the suspect crash at which crashes stop. */
  constructor(audit: Audit, skipFrom = Infinity) {
    this.#audit = audit;
    this.#skipFrom = skipFrom;
  }

  /** Call this in each slice of the run. The simulator removes all listeners after a slice. */
  listen(): void {
    process.on('unhandledRejection', (_, promise) => this.#open.set(promise, this.#audit.node));
    process.on('rejectionHandled', (promise) => this.#open.delete(promise));
  }

  /** Called before each crash. */
  allowsCrash(id: NodeId): boolean {
    const open = [...this.#open].filter(([, node]) => node === id);
    for (const [promise] of open) this.#open.delete(promise);
    if (open.length > 0 && !this.#audit.isIntended(NAME)) this.suspectCrashes++;
    if (this.suspectCrashes < this.#skipFrom) return true;
    // After a stall, the simulator runs on until each rejection is handled or overdue, and ignores the script.
    this.#audit.end({ kind: 'liveness', property: NAME, message: '' });
    return false;
  }
}
