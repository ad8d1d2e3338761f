import type { Reader, Writer } from '../bytes.ts';

import type { Memory } from '../memory.ts';
import { ControlRegisters, INTERRUPT, isReadOnly } from './csr.ts';
import { branchOffset, decode, jumpOffset, OP, type Decoded } from './decode.ts';
import { PC, runFast } from './fast-loop.ts';

/** Connects loads and stores outside memory to the devices. Words are numbers from 0 to 2^32 - 1. */
export interface Bus {
  /** Bits of mip. */
  pending(): number;
  /** Returns the register's value, {@link FAULT} or {@link NEEDS_INPUT}. */
  load(address: number): number;
  /** Returns false if the register doesn't exist or rejects the value. */
  store(address: number, word: number): boolean;
  /** Called after a store to the word `tohost`. */
  reported(word: number): void;
}

/** The register doesn't exist. */
export const FAULT = -1;
/** The value must come from outside the machine, so the instruction has to wait. */
export const NEEDS_INPUT = -2;

/** Causes of exceptions. */
export const CAUSE = {
  misalignedFetch: 0,
  fetchFault: 1,
  illegal: 2,
  breakpoint: 3,
  loadFault: 5,
  storeFault: 7,
  environmentCall: 11,
} as const;

const ECALL = 0x0000_0073;
const EBREAK = 0x0010_0073;
const MRET = 0x3020_0073;
const WFI = 0x1050_0073;

/** The result of a single step. Only `retired` and `trapped` count as an instruction. */
export type Step = 'retired' | 'trapped' | 'decoded' | 'asked';

/** A trap that was taken. */
export interface Trap {
  readonly cause: number;
  readonly pc: number;
  readonly value: number;
}

/**
 * The processor. It holds the registers, and handles traps and every instruction that {@link runFast} can't. The
 * machine counts the instructions and passes in the count.
 */
export class Processor {
  /** The registers, each an int32. */
  readonly file = new DataView(new ArrayBuffer(PC + 4));
  readonly control = new ControlRegisters();
  /** True from a `wfi` until an interrupt is pending. */
  isWaiting = false;
  /** The number of exceptions so far. These instructions were counted but didn't retire. */
  exceptions = 0;
  /** The last exception, for reporting if the guest doesn't handle it. It isn't part of the saved state. */
  trap: Trap = { cause: 0, pc: 0, value: 0 };
  readonly #memory: Memory;
  readonly #bus: Bus;
  readonly #scratch: Decoded = { fields: 0, immediate: 0 };

  constructor(memory: Memory, bus: Bus) {
    this.#memory = memory;
    this.#bus = bus;
  }

  /** The address of the next instruction. */
  get pc(): number {
    return this.file.getUint32(PC, true);
  }

  set pc(address: number) {
    this.file.setUint32(PC, address, true);
  }

  /** True if the next instruction can be fetched. */
  get canFetch(): boolean {
    return this.#memory.holds(this.#memory.offsetOf(this.pc), 4);
  }

  /**
   * Call this whenever an interrupt may have become pending or enabled. It wakes the processor and, if interrupts are
   * enabled, takes the highest-priority one. We take it now instead of before the next instruction. That way, the
   * state depends only on the instruction count and the inputs.
   */
  settle(): void {
    const wanted = this.#bus.pending() & this.control.enabled;
    if (wanted === 0) return;
    this.isWaiting = false;
    if (!this.control.isEnabled) return;
    const cause = (wanted & (1 << INTERRUPT.external)) !== 0 ? INTERRUPT.external : INTERRUPT.timer;
    this.pc = this.control.enter(cause, true, this.pc, 0);
  }

  /** Executes simple instructions with {@link runFast}. */
  run(budget: number): number {
    return this.canFetch ? runFast(this.file, this.#memory, budget) : budget;
  }

  /**
   * Executes or decodes one instruction of any kind.
   *
   * @param count the number of instructions executed so far
   */
  step(count: number): Step {
    const memory = this.#memory;
    const offset = memory.offsetOf(this.pc);
    if (!memory.holds(offset, 4)) return this.#except(CAUSE.fetchFault, this.pc);
    const fields = memory.decoded.getInt32(offset * 2, true);
    const immediate = memory.decoded.getInt32(offset * 2 + 4, true);
    const operation = fields & 255;
    if (operation === OP.undecoded) return this.#decode(offset);
    if (operation >= OP.lb && operation <= OP.lhu) return this.#load(fields, immediate);
    if (operation >= OP.sb && operation <= OP.sw) return this.#store(fields, immediate);
    if (operation === OP.jalr) {
      const target = ((this.#source(fields) + immediate) & ~1) >>> 0;
      return this.#jump(target, (fields >> 8) & 255);
    }
    if (operation === OP.farJump) return this.#farJump(immediate);
    if (operation === OP.system) return this.#system(immediate, count);
    if (operation === OP.illegal) return this.#except(CAUSE.illegal, immediate >>> 0);
    throw new Error(`The fast loop stopped at the simple operation ${operation}.`);
  }

  /** Completes the load at pc with an injected word. */
  complete(word: number): void {
    const offset = this.#memory.offsetOf(this.pc);
    const fields = this.#memory.decoded.getInt32(offset * 2, true);
    this.file.setInt32((fields >> 8) & 255, word, true);
    this.pc += 4;
  }

  save(writer: Writer): void {
    for (let register = 1; register < 32; register++) writer.word(this.file.getInt32(register * 4, true));
    const { control } = this;
    writer.count(this.exceptions);
    writer.word(this.pc);
    writer.word((this.isWaiting ? 1 : 0) | (control.isEnabled ? 2 : 0) | (control.wasEnabled ? 4 : 0));
    writer.word(control.enabled);
    writer.word(control.vector);
    writer.word(control.scratch);
    writer.word(control.exceptionPc);
    writer.word(control.cause);
    writer.word(control.value);
  }

  restore(reader: Reader): void {
    for (let register = 1; register < 32; register++) this.file.setInt32(register * 4, reader.word(), true);
    const { control } = this;
    this.exceptions = reader.count();
    this.pc = (reader.word() & ~3) >>> 0;
    const bits = reader.word();
    this.isWaiting = (bits & 1) !== 0;
    control.isEnabled = (bits & 2) !== 0;
    control.wasEnabled = (bits & 4) !== 0;
    control.enabled = reader.word();
    control.vector = reader.word();
    control.scratch = reader.word();
    control.exceptionPc = reader.word();
    control.cause = reader.word();
    control.value = reader.word();
  }

  #decode(offset: number): Step {
    const memory = this.#memory;
    const word = memory.view.getInt32(offset, true);
    decode(word, offset >>> 2, memory.bytes.length >>> 2, this.#scratch);
    memory.decoded.setInt32(offset * 2, this.#scratch.fields, true);
    memory.decoded.setInt32(offset * 2 + 4, this.#scratch.immediate, true);
    memory.markDecoded(offset >>> 2);
    return 'decoded';
  }

  #source(fields: number): number {
    return this.file.getInt32((fields >> 16) & 255, true);
  }

  /** Handles loads outside memory. */
  #load(fields: number, immediate: number): Step {
    const address = (this.#source(fields) + immediate) >>> 0;
    const isWord = (fields & 255) === OP.lw && (address & 3) === 0;
    const word = isWord ? this.#bus.load(address) : FAULT;
    if (word === FAULT) return this.#except(CAUSE.loadFault, address);
    if (word === NEEDS_INPUT) return 'asked';
    return this.#retire((fields >> 8) & 255, word);
  }

  /** Handles stores that are outside memory, misaligned, or in a page with flags. */
  #store(fields: number, immediate: number): Step {
    const address = (this.#source(fields) + immediate) >>> 0;
    const word = this.file.getInt32(fields >>> 24, true);
    const operation = fields & 255;
    const length = operation === OP.sw ? 4 : operation === OP.sh ? 2 : 1;
    const memory = this.#memory;
    const offset = memory.offsetOf(address);
    if (memory.holds(offset, length)) {
      if (length === 4) memory.view.setInt32(offset, word, true);
      else if (length === 2) memory.view.setInt16(offset, word, true);
      else memory.view.setInt8(offset, word);
      if (memory.touch(offset, length)) this.#bus.reported(memory.view.getUint32(memory.tohost, true));
    } else if (length !== 4 || (address & 3) !== 0 || !this.#bus.store(address, word >>> 0)) {
      return this.#except(CAUSE.storeFault, address);
    }
    this.pc += 4;
    return 'retired';
  }

  #retire(destination: number, word: number): Step {
    this.file.setInt32(destination, word, true);
    this.pc += 4;
    return 'retired';
  }

  #farJump(word: number): Step {
    if ((word & 0x7f) === 0x6f)
      return this.#jump((this.pc + jumpOffset(word)) >>> 0, ((word >>> 7) & 31 || 32) * 4);
    const a = this.file.getInt32(((word >>> 15) & 31) * 4, true);
    const b = this.file.getInt32(((word >>> 20) & 31) * 4, true);
    if (isTaken((word >>> 12) & 7, a, b)) return this.#jump((this.pc + branchOffset(word)) >>> 0, 32 * 4);
    this.pc += 4;
    return 'retired';
  }

  #jump(target: number, link: number): Step {
    if ((target & 3) !== 0) return this.#except(CAUSE.misalignedFetch, target);
    this.file.setInt32(link, this.pc + 4, true);
    this.pc = target;
    return 'retired';
  }

  #system(word: number, count: number): Step {
    if (((word >>> 12) & 3) !== 0) return this.#controlRegister(word, count);
    switch (word) {
      case ECALL:
        return this.#except(CAUSE.environmentCall, 0);
      case EBREAK:
        return this.#except(CAUSE.breakpoint, this.pc);
      case MRET:
        this.pc = this.control.leave();
        return 'retired';
      case WFI:
        // Don't sleep if a device has a pending interrupt, even a masked one. There may be no further input to wake
        // the guest.
        this.isWaiting = (this.#bus.pending() & (1 << INTERRUPT.external)) === 0;
        this.pc += 4;
        return 'retired';
      default:
        return this.#except(CAUSE.illegal, word >>> 0);
    }
  }

  #controlRegister(word: number, count: number): Step {
    const csr = word >>> 20;
    const operation = (word >>> 12) & 3;
    const source = (word >>> 15) & 31;
    // An instruction that sets or clears no bits doesn't count as a write, so it's allowed on any register. `csrrw`
    // always writes.
    const isWrite = operation === 1 || source !== 0;
    const old = this.control.read(csr, this.#bus.pending(), {
      cycles: count,
      retired: count - this.exceptions,
    });
    if (old === undefined || (isWrite && isReadOnly(csr))) return this.#except(CAUSE.illegal, word >>> 0);
    const operand = (word & 0x4000) !== 0 ? source : this.file.getInt32(source * 4, true);
    if (isWrite) {
      const written = operation === 1 ? operand : operation === 2 ? old | operand : old & ~operand;
      this.control.write(csr, written);
    }
    return this.#retire(((word >>> 7) & 31 || 32) * 4, old);
  }

  #except(cause: number, value: number): Step {
    this.exceptions += 1;
    this.trap = { cause, pc: this.pc, value };
    this.pc = this.control.enter(cause, false, this.pc, value);
    return 'trapped';
  }
}

function isTaken(funct3: number, a: number, b: number): boolean {
  const isLess = funct3 < 6 ? a < b : a >>> 0 < b >>> 0;
  const holds = funct3 < 4 ? a === b : isLess;
  return (funct3 & 1) === 0 ? holds : !holds;
}
