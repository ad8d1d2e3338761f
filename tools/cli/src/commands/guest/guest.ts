import { msg, type Text } from '@lockstep/sentences';
import { readLimited } from '@lockstep/files';
import {
  createMachine,
  MachineError,
  SECTOR_BYTES,
  type DiskRequest,
  type Exit,
  type Input,
  type Machine,
} from '@lockstep/guest-machine';
import { randomInt } from 'node:crypto';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { localize, type Io } from '../../terminal/io.ts';

const DISK_SECTORS = 128;

/** An ELF file can be far larger than the machine's memory, because of its debugging information. */
export const IMAGE_LIMIT = { mib: 256, name: 'the limit for a guest image' } as const;

/** The options of `lockstep guest run`. */
export interface GuestRunOptions {
  /** In KiB. */
  readonly memory: number;
  readonly instructions: number;
}

/**
 * Runs a program until it halts the machine, and prints its output. Returns 0 if the program's exit code was 0. The
 * official RISC-V instruction tests work too. They report a failure by writing the test's number to `tohost`.
 */
export async function runGuest(io: Io, file: string, options: GuestRunOptions): Promise<number> {
  const machine = load(file, options.memory);
  const disk = new Uint8Array(DISK_SECTORS * SECTOR_BYTES);
  for (;;) {
    const exit = machine.run(Math.max(machine.instructionCount, options.instructions));
    const input = await answer(io, machine, exit, disk);
    if (typeof input === 'number') return input;
    if (input !== undefined) machine.inject(input);
  }
}

function load(file: string, memory: number): Machine {
  try {
    return createMachine({
      image: readLimited(file, IMAGE_LIMIT),
      memoryBytes: memory * 1024,
      diskSectors: DISK_SECTORS,
    });
  } catch (error) {
    if (error instanceof MachineError) throw new UsageError(msg`${file}: ${error.message}`);
    if (error instanceof Error && 'code' in error)
      throw new UsageError(msg`Can't read ${file} (${String(error.code)}).`);
    throw error;
  }
}

/** Handles a machine exit. Returns the input to inject, if any, or the command's exit status. */
async function answer(
  io: Io,
  machine: Machine,
  exit: Exit,
  disk: Uint8Array,
): Promise<Input | number | undefined> {
  switch (exit.kind) {
    case 'console':
      io.out(exit.text);
      return undefined;
    case 'output':
      io.out(localize(io, msg`packet of ${exit.packet.length} bytes: ${exit.packet.toHex()}`));
      return undefined;
    case 'clock':
      return { kind: 'clock', microseconds: Date.now() * 1000 };
    case 'entropy':
      return { kind: 'entropy', word: randomInt(0x1_0000_0000) };
    case 'disk':
    case 'timer':
      return undefined;
    case 'wfi':
      return wake(io, machine, disk);
    case 'halt':
      io.err(localize(io, msg`halted with code ${exit.code} after ${count(machine)}`));
      return exit.code === 0 ? EXIT.ok : EXIT.failed;
    case 'fault':
      io.err(
        localize(
          io,
          msg`unhandled exception ${exit.cause} at ${hex(exit.pc)} (${hex(exit.value)}), after ${count(machine)}`,
        ),
      );
      return EXIT.failed;
    case 'count':
      io.err(localize(io, msg`still running after ${count(machine)}`));
      return EXIT.unknown;
  }
}

/** Returns the next input for a machine that is waiting for an interrupt. */
async function wake(io: Io, machine: Machine, disk: Uint8Array): Promise<Input | number> {
  const request = machine.pendingDisk[0];
  if (request !== undefined) return transfer(request, disk);
  const { timer } = machine;
  if (timer !== undefined) {
    await new Promise((resolve) => setTimeout(resolve, Math.ceil(timer.delayUs / 1000)));
    return { kind: 'timer' };
  }
  io.err(localize(io, msg`stuck waiting for a packet after ${count(machine)}; there is no network`));
  return EXIT.unknown;
}

function transfer({ id, sector, sectors, data }: DiskRequest, disk: Uint8Array): Input {
  const start = sector * SECTOR_BYTES;
  if (data === undefined)
    return { kind: 'disk', id, ok: true, data: disk.slice(start, start + sectors * SECTOR_BYTES) };
  disk.set(data, start);
  return { kind: 'disk', id, ok: true };
}

function count(machine: Machine): Text {
  return msg`${machine.instructionCount.toLocaleString('en')} instructions`;
}

function hex(word: number): string {
  return `0x${(word >>> 0).toString(16)}`;
}
