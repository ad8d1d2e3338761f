import { msg } from '@lockstep/sentences';
import { ClusterRefused, followCluster, type BackupHeader } from '@lockstep/cluster';
import { ignoreInGit } from '@lockstep/files';
import { runCommand } from '../../code/run-command.ts';
import { requireUnix } from '../../system/real-processes.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { readPassword } from '../../terminal/first-line.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { shortPath } from '../../terminal/shell.ts';
import type { BackupOptions, RestoreOptions } from './backup.ts';

/** A poll can hang for a minute before it fails, so we warn after this long without a new copy. */
const WARN_AFTER_MS = 5_000;

/** Keeps a folder in sync with a running cluster until Ctrl-C. */
export async function standby(io: Io, options: BackupOptions & Required<RestoreOptions>): Promise<number> {
  requireUnix();
  const { host, port, data } = options;
  const { bold, dim } = io.colors;
  const where = `${host}:${port}`;
  ignoreInGit(data);
  const folder = shortPath(data);
  let copied: BackupHeader['kind'] | undefined;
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
        followed: ({ kind }, polledAt) => {
          lag = localize(io, msg`${folder} may lack the writes since ${polledAt.toISOString()}`);
          clearTimeout(warning);
          warning = setTimeout(warn, WARN_AFTER_MS);
          copied = kind;
          report(true, `${folder} follows ${where}  ${dim('Ctrl-C stops')}`);
        },
        kept: (earlier) =>
          io.out(
            localize(
              io,
              msg`an older Lockstep wrote ${folder}, so it gets a whole new copy; ${shortPath(earlier)} keeps
                  the old one`,
            ),
          ),
        lost: (reason) => report(false, `${where} is not responding, retrying: ${reason}`),
      }),
    );
  } catch (error) {
    if (error instanceof ClusterRefused) throw new UsageError(error.text);
    throw error;
  } finally {
    clearTimeout(warning);
    if (lag !== '') io.out(lag);
  }
  if (copied === undefined) {
    io.out(localize(io, 'stopped; no data was received'));
    return EXIT.unknown;
  }
  const size = sizeOf(copied);
  io.out(
    localize(io, msg`stopped; to take over, run ${bold(runCommand(io, copied, { ...size, data: folder }))}`),
  );
  if ('peers' in size)
    io.out(
      localize(
        io,
        "first copy the folder to every node; fill in the node's name, the addresses and the secret",
      ),
    );
  return EXIT.ok;
}

/** A sharded store has its servers' names in its data, so it needs the options that give the same names. */
function sizeOf({ servers }: BackupHeader['kind']): Record<string, string | number> {
  if (servers === undefined) return {};
  const controllers = servers.filter((id) => id.startsWith('c'));
  const groups = servers.length / controllers.length - 1;
  if (controllers.includes('c1')) return { groups, servers: controllers.length };
  const peers = controllers.map((id) => `${id.slice('c-'.length)}=HOST:PORT`).join();
  return { groups, node: 'NAME', peers, 'secret-file': 'FILE' };
}
