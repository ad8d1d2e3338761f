import { CLOCK_SKEW_MS, encode } from '@lockstep/api';
import type { DiskCompletion, Input } from '@lockstep/api';
import type { Sentence, Violation } from '@lockstep/test-harness/suite';
import { START_US } from '../src/numbers.ts';
import { nameOfInput } from '../src/input-names.ts';
import { broken, say } from '../src/words.ts';
import { digest } from './digest.ts';
import type { MachineRecord, Recorded } from './record.ts';

/** The tolerance for clock rounding, in ms. */
const SLACK_MS = 1;

/**
 * Checks that a live machine's inputs are genuine. Packets, random words and disk completions must come from the
 * hardware, and a timer may fire only when it's due. The clock must be about right and never go back, even across a
 * failover.
 */
export class GenuineInputs {
  /** How many times each machine may still inject each input that its hardware has produced. */
  readonly #unspent = new Map<string, number>();
  /** Whether each completion that the storage returned was a success, by machine and request. */
  readonly #results = new Map<string, boolean[]>();

  drawn(id: string, word: number): void {
    this.#give(id, `entropy ${word}`);
  }

  /** @param packet in hex. */
  delivered(id: string, packet: string): void {
    this.#give(id, `packet ${packet}`);
  }

  completed(id: string, completion: DiskCompletion): void {
    this.#give(id, `disk ${digest(encode(completion))}`);
    const request = `${id} ${completion.id}`;
    this.#results.getOrInsert(request, []).push(completion.ok);
  }

  /** Reports a request that the storage has completed more than once for a machine. */
  repeatedCompletion({ id: machine, node }: MachineRecord, id: number): Violation | undefined {
    const count = this.#results.get(`${machine} ${id}`)?.length ?? 0;
    return count > 1 ? broken('genuine inputs/disk twice', { node, id, count }) : undefined;
  }

  /** Checks a machine's latest input. Returns the violation, if any. */
  faultOf(machine: MachineRecord, input: Input, atMs: number): Violation | undefined {
    const { node } = machine;
    switch (input.kind) {
      case 'clock':
        return clockFault(machine, input.microseconds, atMs);
      case 'timer': {
        const dueMs = machine.timersDueMs.get(machine.armedAt) ?? 0;
        if (atMs >= dueMs - SLACK_MS) return undefined;
        return broken(
          'genuine inputs/timer',
          { node, early: Math.ceil(dueMs - atMs) },
          { lead: { kind: 'early timer' } },
        );
      }
      case 'entropy':
        return this.#spend(machine, input, `entropy ${input.word}`, () =>
          broken('genuine inputs/foreign word', { node }),
        );
      case 'packet':
        return this.#spend(machine, input, `packet ${input.packet.toHex()}`, () =>
          broken('genuine inputs/foreign packet', { node }),
        );
      case 'disk':
        return this.#spend(machine, input, `disk ${digest(encode(input))}`, () =>
          broken('genuine inputs/disk', { node, why: this.#whyForged(machine, input) }),
        );
    }
  }

  #give(id: string, what: string): void {
    const key = `${id} ${what}`;
    this.#unspent.set(key, (this.#unspent.get(key) ?? 0) + 1);
  }

  /** Returns a violation if the hardware didn't produce this input, or the guest already got it. */
  #spend(
    { id, node }: MachineRecord,
    input: Input,
    what: string,
    foreign: () => Violation,
  ): Violation | undefined {
    const key = `${id} ${what}`;
    const left = this.#unspent.get(key);
    if (left === undefined) return foreign();
    this.#unspent.set(key, left - 1);
    return left > 0 ? undefined : broken('genuine inputs/again', { node, what: nameOfInput(input) });
  }

  #whyForged({ id: machine, node }: MachineRecord, { id, ok }: DiskCompletion): Sentence {
    const results = this.#results.get(`${machine} ${id}`) ?? [];
    if (results.length === 0) return say('not completed', { node, id });
    if (results.includes(ok)) return say('completion changed', { id });
    return say('result changed', { node, id, given: String(ok), real: String(!ok) });
  }
}

function clockFault(machine: MachineRecord, microseconds: number, atMs: number): Violation | undefined {
  const { node, inputs } = machine;
  const last = inputs.findLast(({ input }, i) => i < inputs.length - 1 && input.kind === 'clock');
  const back = (last?.input.kind === 'clock' ? last.input.microseconds : 0) - microseconds;
  if (back > 0) return broken('genuine inputs/clock back', { node, back, why: whyClockBack(machine, last) });
  const offMs = Math.abs((microseconds - START_US) / 1000 - atMs);
  if (offMs <= CLOCK_SKEW_MS + SLACK_MS) return undefined;
  return broken('genuine inputs/clock off', { node, off: Math.round(offMs) });
}

/** Says where the previous clock value came from, if it wasn't this server's own clock. */
function whyClockBack({ node, liveSinceMs, ownSince = 0 }: MachineRecord, last?: Recorded): Sentence | '' {
  if (last === undefined) return '';
  if (last.node !== node) return say('clock before the copy', { node, other: last.node });
  return last.atMs < liveSinceMs || last.count < ownSince ? say('clock from the log', { node }) : '';
}
