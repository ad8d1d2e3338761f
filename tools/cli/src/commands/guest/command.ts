import type { Command } from 'commander';
import type { Io } from '../../terminal/io.ts';
import { parseCount, parseLargeCount } from '../../terminal/options.ts';
import type { GuestRunOptions } from './guest.ts';

/** Adds `lockstep guest run`. */
export function addGuest(program: Command, io: Io, settle: (status: number) => void): void {
  const guest = program
    .command('guest')
    .description('Run programs on the RISC-V machine of the primary-backup lab.');
  guest
    .command('run')
    .description(
      'Run one program without replication. The machine gets its own disk and the real clock, but no ' +
        'network.',
    )
    .argument('<file.elf>', 'a 32-bit RISC-V executable (RV32IM), see libs/guest-machine')
    .option('--memory <kib>', 'memory in KiB, a multiple of 4', parseCount, 1024)
    .option('--instructions <n>', 'stop after n instructions', parseLargeCount, 1_000_000_000)
    .action(async (file: string, options: GuestRunOptions) => {
      const { runGuest } = await import('./guest.ts');
      settle(await runGuest(io, file, options));
    });
  for (const command of guest.commands) command.copyInheritedSettings(guest);
}
