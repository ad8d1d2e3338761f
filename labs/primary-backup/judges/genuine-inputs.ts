import { CLOCK_SKEW_MS, encode } from '@lockstep/api';
import type { DiskCompletion, Input } from '@lockstep/api';
import type { Violation } from '@lockstep/test-harness/suite';
import { toHex } from '../src/hex.ts';
import { START_US } from '../src/numbers.ts';
import { broken } from '../src/words.ts';
import { digest } from './digest.ts';
import { Ledger } from './ledger.ts';
import type { MachineRecord } from './record.ts';

/** The tolerance for clock rounding, in ms. */
const SLACK_MS = 1;

/**
 * Checks that a live machine's inputs are genuine. Packets, random words and disk completions must come from the
 * hardware, and a timer may fire only when it's due. The clock must be about right and never go back, even across a
 * failover.
 */
export class GenuineInputs {
  readonly #ledger = new Ledger();

  drawn(id: string, word: number): void {
    this.#ledger.give(id, `entropy ${word}`);
  }

  /** @param packet in hex. */
  delivered(id: string, packet: string): void {
    this.#ledger.give(id, `packet ${packet}`);
  }

  completed(id: string, completion: DiskCompletion): void {
    this.#ledger.give(id, `disk ${digest(encode(completion))}`);
  }

  /** Checks a machine's latest input. Returns the violation, if any. */
  faultOf(machine: MachineRecord, input: Input, atMs: number): Violation | undefined {
    const { id, node } = machine;
    switch (input.kind) {
      case 'clock':
        return clockFault(machine, input.microseconds, atMs);
      case 'timer': {
        const dueMs = machine.timersDueMs.get(machine.armedAt) ?? 0;
        if (atMs >= dueMs - SLACK_MS) return undefined;
        return broken('genuine inputs/timer', { node, early: Math.ceil(dueMs - atMs) });
      }
      case 'entropy':
        return this.#ledger.spend(id, `entropy ${input.word}`)
          ? undefined
          : broken('genuine inputs/entropy', { node });
      case 'packet':
        return this.#ledger.spend(id, `packet ${toHex(input.packet)}`)
          ? undefined
          : broken('genuine inputs/packet', { node });
      case 'disk':
        return this.#ledger.spend(id, `disk ${digest(encode(input))}`)
          ? undefined
          : broken('genuine inputs/disk', { node });
    }
  }
}

function clockFault(machine: MachineRecord, microseconds: number, atMs: number): Violation | undefined {
  const { node } = machine;
  const before = machine.clockBefore(machine.inputs.length - 1);
  if (microseconds < before)
    return broken('genuine inputs/clock back', { node, back: before - microseconds });
  const offMs = Math.abs((microseconds - START_US) / 1000 - atMs);
  if (offMs <= CLOCK_SKEW_MS + SLACK_MS) return undefined;
  return broken('genuine inputs/clock off', { node, off: Math.round(offMs) });
}
