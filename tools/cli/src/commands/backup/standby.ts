import { ClusterRefused, followCluster } from '@lockstep/cluster';
import { ignoreInGit } from '@lockstep/runs';
import { demandUnix } from '../../system/real-processes.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { readPassword } from '../../terminal/first-line.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { said, type Io } from '../../terminal/io.ts';
import { shellWord, shortPath } from '../../terminal/shell.ts';
import type { BackupOptions, RestoreOptions } from './backup.ts';

/** A poll can hang for a minute before it fails, so we warn after this long without a new copy. */
const WARN_AFTER_MS = 5_000;

/** Keeps a folder in sync with a running cluster until Ctrl-C. */
export async function standby(io: Io, options: BackupOptions & Required<RestoreOptions>): Promise<number> {
  demandUnix();
  const { host, port, data } = options;
  const { bold, dim } = io.colors;
  const where = `${host}:${port}`;
  ignoreInGit(data);
  const folder = shortPath(data);
  let system: string | undefined;
  let lag = '';
  let warning: NodeJS.Timeout | undefined;
  let answersSince: boolean | undefined;
  const report = (answers: boolean, text: string): void => {
    if (answers !== answersSince) io.out(text);
    answersSince = answers;
  };
  const warn = (): void => {
    io.out(lag);
    if (answersSince === true) answersSince = undefined;
  };
  try {
    await interruptible((signal) =>
      followCluster({
        at: { host, port, ...readPassword(options) },
        data,
        signal,
        followed: ({ kind }, polledAt = new Date()) => {
          lag = said(io, `${folder} may lack the writes since ${polledAt.toISOString()}`);
          clearTimeout(warning);
          warning = setTimeout(warn, WARN_AFTER_MS);
          system = kind.system;
          report(true, `${folder} follows ${where}  ${dim('Ctrl-C stops')}`);
        },
        lost: (reason) => report(false, `${where} is not responding, retrying: ${reason}`),
      }),
    );
  } catch (error) {
    if (error instanceof ClusterRefused) throw new UsageError(error.message);
    throw error;
  } finally {
    clearTimeout(warning);
  }
  if (lag !== '') io.out(lag);
  if (system === undefined) io.out(said(io, 'stopped; no data was received'));
  else
    io.out(
      said(io, `stopped; to take over, run ${bold(`lockstep run ${system} --data ${shellWord(folder)}`)}`),
    );
  return system === undefined ? EXIT.unknown : EXIT.ok;
}
