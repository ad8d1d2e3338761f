import { msg } from '@lockstep/sentences';
import { checkBackup, ClusterRefused, restoreBackup, takeBackup } from '@lockstep/cluster';
import { ignoreInGit } from '@lockstep/files';
import { requireUnix } from '../../system/real-processes.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { readPassword } from '../../terminal/first-line.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { shellWord, shortPath } from '../../terminal/shell.ts';

/** The options of `lockstep backup`. */
export interface BackupOptions {
  readonly port: number;
  readonly host: string;
  readonly passwordFile?: string;
  readonly force?: boolean;
}

/** The options of `lockstep restore`. */
export interface RestoreOptions {
  readonly data?: string;
}

/** Backs up a running cluster. */
export async function backup(io: Io, file: string, options: BackupOptions): Promise<number> {
  const { host, port, force, passwordFile } = options;
  const at = { host, port, ...readPassword(options) };
  const { kind, groups } = await refusing(takeBackup(at, file, { force, inputs: [passwordFile] }));
  const bytes = groups.reduce((sum, part) => sum + part.bytes, 0);
  io.out(
    `${shortPath(file)} has every write that ${host}:${port} had acknowledged (${kind.system}, ` +
      `${describeSize(bytes)})`,
  );
  return EXIT.ok;
}

/** Prepares a folder from a backup. */
export async function restore(io: Io, file: string, options: RestoreOptions): Promise<number> {
  requireUnix();
  const { header } = await refusing(checkBackup(file));
  const { system } = header.kind;
  const data = options.data ?? `.lockstep/run/${system}`;
  ignoreInGit(data);
  await refusing(restoreBackup(file, data));
  const { bold } = io.colors;
  io.out(localize(io, msg`restored ${shortPath(data)} from the backup taken at ${header.taken}`));
  const start = bold(`lockstep run ${system} --data ${shellWord(shortPath(data))}`);
  io.out(localize(io, msg`start it with ${start}, plus the options that you used before`));
  return EXIT.ok;
}

async function refusing<T>(work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    if (error instanceof ClusterRefused) throw new UsageError(error.text);
    throw error;
  }
}

function describeSize(bytes: number): string {
  return bytes < 1_048_576 ? `${Math.ceil(bytes / 1024)} KiB` : `${Math.ceil(bytes / 1_048_576)} MiB`;
}
