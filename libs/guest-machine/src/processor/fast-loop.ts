import { MEMORY_BASE } from '../layout.ts';
import type { Memory } from '../memory.ts';
import {
  divide,
  divideUnsigned,
  multiplyHigh,
  multiplyHighMixed,
  multiplyHighUnsigned,
  remainder,
  remainderUnsigned,
} from './arithmetic.ts';

/**
 * The offset of pc in the register file. It follows x0 to x31 and a dummy register for writes to x0.
 *
 * If pc were an object's field, it would outgrow V8's small integers and change the object's hidden class. V8 then
 * deoptimizes the loop at the end of every call, which makes it twenty times slower.
 */
export const PC = 33 * 4;

/**
 * Executes simple instructions: arithmetic, jumps within memory, loads from memory, and stores to pages without
 * flags. It stops before any other instruction, and leaves that one to the processor.
 *
 * This code is written for speed. The cases are the values of `OP` in decode.ts, spelled as literals so that the
 * switch compiles to a jump table. Registers, memory and decoded instructions are DataViews, and each instruction's
 * constant parts are precomputed.
 *
 * @param budget the maximum number of instructions to execute; pc must be in memory
 * @returns the remaining budget
 */
// oxlint-disable-next-line house/function-length -- split, it is several times slower
export function runFast(registers: DataView, memory: Memory, budget: number): number {
  const { view, flags, decoded } = memory;
  const size = view.byteLength;
  let index = (registers.getInt32(PC, true) ^ MEMORY_BASE) >>> 2;
  let left = budget;
  loop: for (; left > 0; left--) {
    const fields = decoded.getInt32(index << 3, true);
    const immediate = decoded.getInt32((index << 3) + 4, true);
    const a = registers.getInt32((fields >> 16) & 255, true);
    const b = registers.getInt32(fields >>> 24, true);
    const to = (fields >> 8) & 255;
    switch (fields & 255) {
      case 1: // lui, auipc, li
        registers.setInt32(to, immediate, true);
        index++;
        break;
      case 2: // addi
        registers.setInt32(to, a + immediate, true);
        index++;
        break;
      case 3: // slti
        registers.setInt32(to, a < immediate ? 1 : 0, true);
        index++;
        break;
      case 4: // sltiu
        registers.setInt32(to, a >>> 0 < immediate >>> 0 ? 1 : 0, true);
        index++;
        break;
      case 5: // xori
        registers.setInt32(to, a ^ immediate, true);
        index++;
        break;
      case 6: // ori
        registers.setInt32(to, a | immediate, true);
        index++;
        break;
      case 7: // andi
        registers.setInt32(to, a & immediate, true);
        index++;
        break;
      case 8: // slli
        registers.setInt32(to, a << immediate, true);
        index++;
        break;
      case 9: // srli
        registers.setInt32(to, a >>> immediate, true);
        index++;
        break;
      case 10: // srai
        registers.setInt32(to, a >> immediate, true);
        index++;
        break;
      case 11: // add
        registers.setInt32(to, a + b, true);
        index++;
        break;
      case 12: // sub
        registers.setInt32(to, a - b, true);
        index++;
        break;
      case 13: // sll
        registers.setInt32(to, a << b, true);
        index++;
        break;
      case 14: // slt
        registers.setInt32(to, a < b ? 1 : 0, true);
        index++;
        break;
      case 15: // sltu
        registers.setInt32(to, a >>> 0 < b >>> 0 ? 1 : 0, true);
        index++;
        break;
      case 16: // xor
        registers.setInt32(to, a ^ b, true);
        index++;
        break;
      case 17: // srl
        registers.setInt32(to, a >>> b, true);
        index++;
        break;
      case 18: // sra
        registers.setInt32(to, a >> b, true);
        index++;
        break;
      case 19: // or
        registers.setInt32(to, a | b, true);
        index++;
        break;
      case 20: // and
        registers.setInt32(to, a & b, true);
        index++;
        break;
      case 21: // mul
        registers.setInt32(to, Math.imul(a, b), true);
        index++;
        break;
      case 22: // mulh
        registers.setInt32(to, multiplyHigh(a, b), true);
        index++;
        break;
      case 23: // mulhsu
        registers.setInt32(to, multiplyHighMixed(a, b), true);
        index++;
        break;
      case 24: // mulhu
        registers.setInt32(to, multiplyHighUnsigned(a, b), true);
        index++;
        break;
      case 25: // div
        registers.setInt32(to, divide(a, b), true);
        index++;
        break;
      case 26: // divu
        registers.setInt32(to, divideUnsigned(a, b), true);
        index++;
        break;
      case 27: // rem
        registers.setInt32(to, remainder(a, b), true);
        index++;
        break;
      case 28: // remu
        registers.setInt32(to, remainderUnsigned(a, b), true);
        index++;
        break;
      case 29: {
        // lb
        const at = (a + immediate) ^ MEMORY_BASE;
        if (at >>> 0 > size - 1) break loop;
        registers.setInt32(to, view.getInt8(at), true);
        index++;
        break;
      }
      case 30: {
        // lh
        const at = (a + immediate) ^ MEMORY_BASE;
        if (at >>> 0 > size - 2) break loop;
        registers.setInt32(to, view.getInt16(at, true), true);
        index++;
        break;
      }
      case 31: {
        // lw
        const at = (a + immediate) ^ MEMORY_BASE;
        if (at >>> 0 > size - 4) break loop;
        registers.setInt32(to, view.getInt32(at, true), true);
        index++;
        break;
      }
      case 32: {
        // lbu
        const at = (a + immediate) ^ MEMORY_BASE;
        if (at >>> 0 > size - 1) break loop;
        registers.setInt32(to, view.getUint8(at), true);
        index++;
        break;
      }
      case 33: {
        // lhu
        const at = (a + immediate) ^ MEMORY_BASE;
        if (at >>> 0 > size - 2) break loop;
        registers.setInt32(to, view.getUint16(at, true), true);
        index++;
        break;
      }
      case 34: {
        // sb
        const at = (a + immediate) ^ MEMORY_BASE;
        if (at >>> 0 > size - 1) break loop;
        if (flags[at >>> 12] !== 0) break loop;
        view.setInt8(at, b);
        index++;
        break;
      }
      case 35: {
        // sh
        const at = (a + immediate) ^ MEMORY_BASE;
        if (at >>> 0 > size - 2) break loop;
        if (((at & 1) | (flags[at >>> 12] ?? 0)) !== 0) break loop;
        view.setInt16(at, b, true);
        index++;
        break;
      }
      case 36: {
        // sw
        const at = (a + immediate) ^ MEMORY_BASE;
        if (at >>> 0 > size - 4) break loop;
        if (((at & 3) | (flags[at >>> 12] ?? 0)) !== 0) break loop;
        view.setInt32(at, b, true);
        index++;
        break;
      }
      case 37: // beq
        index = a === b ? immediate : index + 1;
        break;
      case 38: // bne
        index = a !== b ? immediate : index + 1;
        break;
      case 39: // blt
        index = a < b ? immediate : index + 1;
        break;
      case 40: // bge
        index = a >= b ? immediate : index + 1;
        break;
      case 41: // bltu
        index = a >>> 0 < b >>> 0 ? immediate : index + 1;
        break;
      case 42: // bgeu
        index = a >>> 0 >= b >>> 0 ? immediate : index + 1;
        break;
      case 43: // jal
        registers.setInt32(to, MEMORY_BASE + 4 + (index << 2), true);
        index = immediate;
        break;
      case 44: {
        // jalr
        const at = ((a + immediate) & ~1) ^ MEMORY_BASE;
        if (at >>> 0 >= size || (at & 3) !== 0) break loop;
        registers.setInt32(to, MEMORY_BASE + 4 + (index << 2), true);
        index = at >>> 2;
        break;
      }
      case 45: // fence, fence.i
        index++;
        break;
      default:
        break loop;
    }
  }
  registers.setInt32(PC, (index << 2) ^ MEMORY_BASE, true);
  return left;
}
