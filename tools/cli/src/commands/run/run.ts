import { joinTexts, msg } from '@lockstep/sentences';
import { ClusterRefused, isNewFolder, CodeMismatchError, runCluster } from '@lockstep/cluster';
import type { Machines, RunClusterOptions } from '@lockstep/cluster';
import { describeProcessExit } from '@lockstep/mr';
import { ignoreInGit } from '@lockstep/files';
import { chooseCode } from '../../code/choose-code.ts';
import { codeOf, describeCode, SYSTEMS } from '../../code/cluster-code.ts';
import { loadImplementation, type ImplementationOptions } from '../../code/load.ts';
import { onlySimulated } from '../../code/other-language.ts';
import { runCommand } from '../../code/run-command.ts';
import { findLab, usableLabs } from '../../labs/choose.ts';
import { requireUnix } from '../../system/real-processes.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { readFirstLine, readPassword } from '../../terminal/first-line.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { shortPath } from '../../terminal/shell.ts';
import { ClusterView } from './cluster-view.ts';

/** The options of `lockstep run`. */
export interface RunOptions extends Pick<ImplementationOptions, 'impl' | 'with'> {
  readonly servers?: number;
  readonly groups?: number;
  readonly port: number;
  readonly host: string;
  readonly passwordFile?: string;
  readonly data?: string;
  readonly maxSize?: number;
  readonly embedded?: boolean;
  readonly node?: string;
  readonly peers?: Machines['peers'];
  readonly secretFile?: string;
}

const DEFAULT_SERVERS = 3;
const DEFAULT_GROUPS = 2;

/** Runs a lab's system until Ctrl-C, and reports leader changes. */
export async function run(io: Io, labId: string, options: RunOptions): Promise<number> {
  requireUnix();
  const labs = await usableLabs();
  const lab = findLab(labs, labId);
  const { id } = lab;
  const system = Object.hasOwn(SYSTEMS, id) ? SYSTEMS[id] : undefined;
  if (system === undefined)
    throw new UsageError(
      msg`${lab.title} can't run as a cluster: choose one of ${Object.keys(SYSTEMS).join(', ')}.`,
    );
  if (system !== 'shardkv' && options.groups !== undefined)
    throw new UsageError(msg`--groups applies only to shardkv: ${id} has a single group.`);
  if (system === 'dynamo' && options.maxSize !== undefined)
    throw new UsageError("--max-size doesn't apply to dynamo, which takes no snapshots.");
  const [code] = await chooseCode(labs, lab.id, options, { code: 'ours' });
  const loaded = await loadImplementation(labs, lab, { ...code.options, ...onlySimulated() });
  const machines = readMachines(options);
  const data = options.data ?? `.lockstep/run/${machines === undefined ? id : `${id}-${machines.node}`}`;
  ignoreInGit(data);
  const cluster: Omit<RunClusterOptions, 'signal' | 'events'> = {
    system,
    servers:
      machines === undefined ? (options.servers ?? DEFAULT_SERVERS) : Object.keys(machines.peers).length,
    ...(system === 'shardkv' ? { groups: options.groups ?? DEFAULT_GROUPS } : {}),
    code: codeOf(lab.id, loaded),
    data,
    ...(options.maxSize === undefined ? {} : { maxBytes: options.maxSize }),
    isEmbedded: options.embedded === true,
    listenAt: { host: options.host, port: options.port, ...readPassword(options) },
    ...(machines === undefined ? {} : { machines }),
  };
  io.out(describeCode(io, cluster.code));
  if (await isNewFolder(data))
    io.out(localize(io, msg`${shortPath(data)} is a new folder, so it has no data from earlier runs`));
  const view = new ClusterView(io, shortPath(data), options.host);
  try {
    const outcome = await interruptible((signal) => runCluster({ ...cluster, signal, events: view }));
    view.end();
    if (outcome.end === 'failed') {
      io.err(
        `run: ${localize(io, msg`${outcome.id} keeps crashing: ${describeProcessExit(outcome.ending)}`)}`,
      );
      if (view.damaged.has(outcome.id))
        io.err(localize(io, 'If no majority has intact disks, restore a backup into a new folder.'));
      return EXIT.failed;
    }
    io.out(localize(io, msg`stopped; run the same command to continue with the data in ${shortPath(data)}`));
    return EXIT.ok;
  } catch (error) {
    if (error instanceof CodeMismatchError) {
      const command = runCommand(io, { system, code: error.code }, flagsOf({ ...options, data }));
      throw new UsageError(joinTexts([error.text, msg`To continue with its data, run ${command}`], ' '));
    }
    if (error instanceof ClusterRefused) throw new UsageError(error.text);
    throw error;
  } finally {
    view.end();
  }
}

/** Returns the options that don't choose the code, as the user would type them. */
function flagsOf(options: RunOptions): Parameters<typeof runCommand>[2] {
  const { servers, groups, data, host, port, embedded, node, passwordFile, secretFile, maxSize } = options;
  const addresses = Object.entries(options.peers ?? {}).map(
    ([name, at]) => `${name}=${at.host.includes(':') ? `[${at.host}]` : at.host}:${at.port}`,
  );
  const machine = node === undefined ? {} : { node, peers: addresses.join(), 'secret-file': secretFile };
  const door = { host, port, 'password-file': passwordFile };
  return { data, servers, groups, ...machine, ...door, embedded, 'max-size': maxSize };
}

/** Reads the options for a multi-machine cluster, if there are any. */
function readMachines({ node, peers, secretFile, servers }: RunOptions): Machines | undefined {
  if (node === undefined && peers === undefined) {
    if (secretFile !== undefined) throw new UsageError('--secret-file requires --node and --peers.');
    return undefined;
  }
  if (node === undefined || peers === undefined)
    throw new UsageError(
      'Use --node and --peers together: --peers lists all nodes, and --node names this one.',
    );
  if (servers !== undefined)
    throw new UsageError('Leave out --servers: --peers already sets the number of servers.');
  const secret = secretFile === undefined ? {} : { secret: readFirstLine('secret', secretFile) };
  return { node, peers, ...secret };
}
