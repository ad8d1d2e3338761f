import { Option, type Command } from 'commander';
import type { Io } from '../../terminal/io.ts';
import { parsePort } from '../../terminal/options.ts';
import type { BackupOptions, RestoreOptions } from './backup.ts';

type Settle = (status: number) => void;

/** Adds `lockstep backup`, `lockstep restore` and `lockstep standby`, for the clusters of `lockstep run`. */
export function addBackup(program: Command, io: Io, settle: Settle): void {
  program
    .command('backup')
    .description(
      'Back up a running cluster to a single file. The backup is a consistent snapshot with a checksum.',
    )
    .argument('<file>', 'the backup file; an existing file is replaced only once the new one is complete')
    .addOption(new Option('--port <port>', "the cluster's port").default(6379).argParser(parsePort))
    .option('--host <address>', "the cluster's address", '127.0.0.1')
    .option('--password-file <file>', "read the cluster's password from the first line of this file")
    .option('--force', "replace the file even if it isn't an earlier backup of this cluster")
    .action(async (file: string, options: BackupOptions) => {
      const { backup } = await import('./backup.ts');
      settle(await backup(io, file, options));
    });
  program
    .command('restore')
    .description('Restore a backup into a new folder. Then start the cluster there with "lockstep run".')
    .argument('<file>', 'a file written by "lockstep backup"')
    .option('--data <folder>', "the new cluster's folder (default: .lockstep/run/LAB)")
    .action(async (file: string, options: RestoreOptions) => {
      const { restore } = await import('./backup.ts');
      settle(await restore(io, file, options));
    });
  program
    .command('standby')
    .description(
      'Keep a folder in sync with a running cluster until you press Ctrl-C. If the cluster fails, use ' +
        '"lockstep run" on that folder to take over.',
    )
    .addOption(new Option('--port <port>', "the cluster's port").default(6379).argParser(parsePort))
    .option('--host <address>', "the cluster's address", '127.0.0.1')
    .option('--password-file <file>', "read the cluster's password from the first line of this file")
    .option('--data <folder>', "the standby's folder", '.lockstep/standby')
    .action(async (options: BackupOptions & Required<RestoreOptions>) => {
      const { standby } = await import('./standby.ts');
      settle(await standby(io, options));
    });
}
