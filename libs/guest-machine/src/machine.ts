import type { DiskRequest, GuestTimer, Input } from '@lockstep/api';

/** Options for creating a machine. */
export interface MachineOptions {
  /** The program: a 32-bit little-endian RISC-V executable in ELF form. */
  readonly image: Uint8Array;
  /** The memory size in bytes, a multiple of 4096. Memory starts at address 0x80000000. Default: 256 KiB. */
  readonly memoryBytes?: number;
  /** The disk size reported to the guest, in sectors of 512 bytes. Default: 128. */
  readonly diskSectors?: number;
}

/**
 * One RV32IM processor in machine mode, with its memory and devices.
 *
 * The machine is deterministic: it has no clock or randomness of its own, and runs only when you call it. Two
 * machines with the same options stay in the same state if they get the same inputs at the same instruction counts.
 * All nondeterminism enters through {@link Machine.inject}, and every effect of the guest comes out as an {@link
 * Exit}. There is no other access to registers or memory.
 */
export interface Machine {
  /** The memory size in bytes. */
  readonly memoryBytes: number;

  /**
   * The number of instructions executed so far, including those that trapped. A read of the clock or entropy counts
   * once its value is injected. Interrupts are taken between instructions and don't count.
   */
  readonly instructionCount: number;

  /** The timer that the guest has armed, if it hasn't fired yet. */
  readonly timer: GuestTimer | undefined;

  /** Disk requests that haven't completed yet, oldest first. A machine that goes live must reissue them. */
  readonly pendingDisk: readonly DiskRequest[];

  /**
   * Executes instructions until it reaches the count `until` or the guest needs the hypervisor. The `count` exit
   * occurs only at exactly `until`. Any other exit can occur at or before it.
   *
   * If the machine has stopped or is waiting for an input, this executes nothing and returns the same exit again.
   *
   * @param until a count from {@link Machine.instructionCount} to 2^53 - 1
   * @throws {@link MachineError} `misuse` if `until` is below the current count
   */
  run(until: number): Exit;

  /**
   * Delivers an input at the current instruction count. A clock or entropy value completes the waiting read and
   * increases the count by one. Any other input raises an interrupt, which the guest takes as soon as it has
   * interrupts enabled.
   *
   * @returns false if the packet was dropped because the network card's queue was full, and true otherwise
   * @throws {@link MachineError} `misuse` if the machine has halted or doesn't expect this input. That includes a
   * value that the guest isn't reading, another input while a read is waiting, a timer that isn't armed, a disk
   * request that isn't pending, and data of the wrong size. The machine is left unchanged.
   */
  inject(input: Input): boolean;

  /** Returns the entire state, omitting all-zero pages. Any machine with the same sizes can restore it. */
  snapshot(): Uint8Array;

  /**
   * Loads a snapshot. Afterward, `instructionCount`, `stateHash` and everything else match the saved machine.
   *
   * @throws {@link MachineError} `misuse` if the snapshot is invalid or comes from a machine with other sizes
   */
  restore(snapshot: Uint8Array): void;

  /**
   * Returns a hash of the entire state (registers, memory, devices and instruction count) as 16 hexadecimal digits.
   * It depends only on that state. It's cheap to call often, because it rehashes only the pages written since the
   * last call.
   */
  stateHash(): string;
}

/** The maximum size of a packet in bytes. */
export const MAX_PACKET_BYTES = 1500;

/** How many incoming packets the network card can queue for the guest. */
export const PACKET_QUEUE_LENGTH = 64;

/** The size of a sector in bytes. */
export const SECTOR_BYTES = 512;

/** The maximum number of sectors in one request. */
export const MAX_REQUEST_SECTORS = 8;

/** How many disk requests can be pending at once. Further requests fail immediately. */
export const MAX_PENDING_REQUESTS = 8;

/** The reason {@link Machine.run} returned. Any bytes in an exit are copies that the caller may keep. */
export type Exit =
  /** The count was reached. */
  | { readonly kind: 'count' }
  /** The guest is reading the wall clock, and waits for a `clock` input. */
  | { readonly kind: 'clock' }
  /** The guest is reading a random word, and waits for an `entropy` input. */
  | { readonly kind: 'entropy' }
  /** The guest has sent a packet. The count includes the instruction that sent it. */
  | { readonly kind: 'output'; readonly packet: Uint8Array }
  /** The guest wants to read or write sectors. A `disk` input completes the request at any later time. */
  | { readonly kind: 'disk'; readonly request: DiskRequest }
  /** The guest has armed or disarmed its timer. See {@link Machine.timer}. */
  | { readonly kind: 'timer' }
  /** The guest is waiting for an interrupt, and executes nothing until one is pending. */
  | { readonly kind: 'wfi' }
  /** The guest has printed a line. This is only for debugging, and doesn't count as output. */
  | { readonly kind: 'console'; readonly text: string }
  /** The guest has switched the machine off. */
  | { readonly kind: 'halt'; readonly code: number }
  /** The guest trapped without a handler, so the machine has stopped permanently. */
  | { readonly kind: 'fault'; readonly cause: number; readonly pc: number; readonly value: number };

/** What was wrong: `image` means the program, and `misuse` means a method call. */
export type MachineErrorCode = 'image' | 'misuse';

/** An error in how the machine is used. A guest's own mistakes never cause this, because they trap instead. */
export class MachineError extends Error {
  override readonly name = 'MachineError';
  readonly code: MachineErrorCode;

  constructor(code: MachineErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}
