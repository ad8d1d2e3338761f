import { createMachine, guestImage } from '@lockstep/guest-machine';
import type { Machine } from '@lockstep/guest-machine';
import type { Sentence } from '@lockstep/sentences';
import { say } from '../src/words.ts';
import { requestKey } from './record.ts';
import type { MachineRecord, RecordedRequest } from './record.ts';

/**
 * Replays the inputs of every machine that has been live, in order, on a fresh machine. That way the judge doesn't
 * have to trust any server's account of what the guest did.
 */
export class Lineage {
  /** The packets (O*) that the fresh machine produces, by number and in hex. */
  readonly outputs = new Map<number, string>();
  readonly requests = new Map<number, RecordedRequest>();
  /** How the replay differs from the recording, if it does. */
  readonly difference: Sentence | undefined;
  readonly #live: MachineRecord;
  readonly #machine: Machine;
  /** The instruction counts of the live machine's checkpoints, in order. */
  readonly #checkpoints: readonly number[];
  #passed = 0;

  constructor(live: MachineRecord) {
    this.#live = live;
    this.#checkpoints = [...live.hashes.keys()].toSorted((a, b) => a - b);
    this.#machine = createMachine({ image: guestImage(live.guest) });
    this.difference = this.#run();
  }

  #run(): Sentence | undefined {
    const { inputs, count } = this.#live;
    for (const [index, { count: at, input }] of inputs.entries()) {
      const isAnswer = input.kind === 'clock' || input.kind === 'entropy';
      const difference = this.#runTo(at, isAnswer ? at + 1 : at);
      if (difference !== undefined) return difference;
      try {
        this.#machine.inject(input);
      } catch (error) {
        const why = error instanceof Error ? error.message : 'refused';
        return say('no input for it', { number: index + 1, input: input.kind, at, why });
      }
    }
    return this.#runTo(count, count) ?? this.#compareOutputs();
  }

  /**
   * Runs to an instruction count, or until the guest waits for input at that count. Compares the state at each
   * checkpoint on the way.
   */
  #runTo(target: number, until: number): Sentence | undefined {
    const machine = this.#machine;
    for (;;) {
      const wanted = this.#nextCheckpoint(until);
      const before = machine.instructionCount;
      const exit = machine.run(Math.max(wanted, before));
      const { instructionCount } = machine;
      if (exit.kind === 'output') this.outputs.set(this.outputs.size + 1, exit.packet.toHex());
      if (exit.kind === 'disk') {
        this.requests.set(exit.request.id, { request: exit.request, key: requestKey(exit.request) });
      }
      const hash = instructionCount > before ? this.#live.hashes.get(instructionCount) : undefined;
      if (exit.kind === 'count' && hash !== undefined && hash !== machine.stateHash()) {
        return say('other state', { at: instructionCount });
      }
      if (exit.kind === 'count' && instructionCount >= until) return undefined;
      const isStanding = ['wfi', 'clock', 'entropy', 'halt', 'fault'].includes(exit.kind);
      if (!isStanding) continue;
      return instructionCount === target
        ? undefined
        : say('stands elsewhere', { at: instructionCount, expected: target });
    }
  }

  #nextCheckpoint(until: number): number {
    const at = this.#machine.instructionCount;
    while ((this.#checkpoints[this.#passed] ?? Infinity) <= at) this.#passed++;
    return Math.min(until, this.#checkpoints[this.#passed] ?? until);
  }

  #compareOutputs(): Sentence | undefined {
    for (const [number, packet] of this.#live.outputs) {
      if (this.outputs.get(number) !== packet) return say('other packet', { number });
    }
    return undefined;
  }
}
