import { ClusterRefused, followCluster } from '@lockstep/cluster';
import { ignoreInGit } from '@lockstep/runs';
import { demandUnix } from '../../system/real-processes.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { readPassword } from '../../terminal/first-line.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { said, type Io } from '../../terminal/io.ts';
import { shortPath } from '../../terminal/shell.ts';
import type { BackupOptions, RestoreOptions } from './backup.ts';

/** Keeps a folder in sync with a running cluster until Ctrl-C. */
export async function standby(io: Io, options: BackupOptions & Required<RestoreOptions>): Promise<number> {
  demandUnix();
  const { host, port, data } = options;
  const { bold, dim } = io.colors;
  const where = `${host}:${port}`;
  ignoreInGit(data);
  const folder = shortPath(data);
  let system: string | undefined;
  let answersSince: boolean | undefined;
  const report = (answers: boolean, text: string): void => {
    if (answers !== answersSince) io.out(text);
    answersSince = answers;
  };
  try {
    await interruptible((signal) =>
      followCluster({
        at: { host, port, ...readPassword(options) },
        data,
        signal,
        followed: ({ kind }) => {
          system = kind.system;
          report(true, `${folder} follows ${where}  ${dim('Ctrl-C stops')}`);
        },
        lost: (reason) => report(false, `${where} is not responding, retrying: ${reason}`),
      }),
    );
  } catch (error) {
    if (error instanceof ClusterRefused) throw new UsageError(error.message);
    throw error;
  }
  if (system === undefined) io.out(said(io, 'stopped; no data was received'));
  else io.out(said(io, `stopped; to take over, run ${bold(`lockstep run ${system} --data ${folder}`)}`));
  return system === undefined ? EXIT.unknown : EXIT.ok;
}
