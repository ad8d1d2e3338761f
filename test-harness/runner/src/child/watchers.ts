import { MAX_PLACES } from '../compartment/inserted-text.ts';
import type { NodeId } from '@lockstep/api';

/** Records which statements and expressions a run executes. The code must be instrumented by `instrumentCoverage`. */
export class CoverageRecorder {
  // Typed arrays are slow to write once the prototypes are frozen.
  readonly #isExecuted = new DataView(new ArrayBuffer(MAX_PLACES));
  #executed: number[] = [];

  /** Returns the function that instrumented code calls with the index of a place. */
  caller(): (place: number) => void {
    const isExecuted = this.#isExecuted;
    return (place) => {
      // Untrusted code could pass anything.
      if (typeof place !== 'number' || !(place >= 0 && place < MAX_PLACES)) return;
      if (isExecuted.getUint8(place) !== 0) return;
      isExecuted.setUint8(place, 1);
      this.#executed.push(Math.floor(place));
    };
  }

  /** Returns the places executed since the last call. */
  take(): readonly number[] {
    const executed = this.#executed;
    for (const place of executed) this.#isExecuted.setUint8(place, 0);
    this.#executed = [];
    return executed;
  }
}

/** The event at which the debugger stops automatically. */
interface StopAt {
  /** Stop at an event of this node. Default: any node. */
  readonly node?: NodeId;
  /** Stop at the first such event at or after this virtual time. */
  readonly fromMs?: number;
  /** The inspector's port on the loopback interface. */
  readonly port: number;
}

/**
 * Pauses the debugger once. By default it pauses right after the code is first evaluated, because breakpoints in the
 * user's files work only from then on. Given a node or a time, it pauses on the first line that the event runs; see
 * `instrumentStops`.
 */
export class DebuggerStop {
  readonly #at: StopAt;
  readonly #isTimed: boolean;
  #isDone = false;
  /** True while the event that the debugger should stop in is running. */
  #isDue = false;

  constructor(at: StopAt) {
    this.#at = at;
    this.#isTimed = at.node !== undefined || at.fromMs !== undefined;
  }

  /**
   * Waits for a debugger to attach. We don't open the port until now, because we would miss the ready signal of an
   * editor that attached earlier.
   */
  async ready(): Promise<void> {
    const inspector = await import('node:inspector');
    inspector.open(this.#at.port, '127.0.0.1', true);
  }

  codeLoaded(): void {
    if (!this.#isTimed) this.#stop();
  }

  nodeEvent(node: NodeId, atMs: number): void {
    const isThere = this.#at.node === undefined || this.#at.node === node;
    this.#isDue = this.#isTimed && !this.#isDone && isThere && atMs >= (this.#at.fromMs ?? 0);
  }

  /** Don't stop while the harness inspects the node after an event. */
  beginInspect(): void {
    this.#isDue = false;
  }

  /** Returns true exactly once: when the chosen event calls its first function. */
  isDue(): boolean {
    const isDue = this.#isDue;
    this.#isDue = false;
    this.#isDone ||= isDue;
    return isDue;
  }

  #stop(): void {
    if (this.#isDone) return;
    this.#isDone = true;
    // Your code is loaded. Set your breakpoints now, then continue.
    // oxlint-disable-next-line no-debugger -- this is what it is for
    debugger;
  }
}
