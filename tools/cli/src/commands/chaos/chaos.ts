import { msg } from '@lockstep/sentences';
import {
  ChaosRefused,
  ClusterFailed,
  DEFAULT_FAULTS,
  FAULT_KINDS,
  runChaos,
  runCopies,
} from '@lockstep/chaos';
import type {
  ChaosOptions,
  ChaosOutcome,
  CopiesOptions,
  CountedFault,
  FaultKind,
  RedisAddress,
} from '@lockstep/chaos';
import { ignoreInGit } from '@lockstep/files';
import { visibleText } from '@lockstep/test-harness/text';
import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import { chooseCode } from '../../code/choose-code.ts';
import { codeOf, describeCode } from '../../code/cluster-code.ts';
import { loadImplementation, type ImplementationOptions } from '../../code/load.ts';
import { onlySimulated } from '../../code/other-language.ts';
import { checkHistory } from '../../histories/check.ts';
import { findLab, usableLabs } from '../../labs/choose.ts';
import { requireUnix } from '../../system/real-processes.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { readPassword } from '../../terminal/first-line.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { wordsOf } from '../../terminal/options.ts';
import { shortPath } from '../../terminal/shell.ts';

/** The options of `lockstep chaos`. */
export interface ChaosCommandOptions extends Pick<ImplementationOptions, 'impl' | 'with' | 'patch'> {
  readonly seconds: number;
  readonly servers: number;
  readonly groups?: number;
  readonly reads: 'log' | 'index' | 'lease';
  readonly faults?: string;
  readonly seed?: string;
  readonly redis?: string;
  readonly passwordFile?: string;
  readonly out?: string;
}

const MAX_SEED = 999_999;
const DEFAULT_GROUPS = 2;

/** This fault undoes writes on purpose, so it has its own judge and excludes the others. */
const COPIES = 'copies';

/** Injects faults into a store, and reports whether the clients' history is linearizable. */
export async function chaos(io: Io, labId: string, options: ChaosCommandOptions): Promise<number> {
  if (options.redis === undefined) requireUnix();
  const faults = faultsOf(labId, options);
  const target = await targetOf(labId, options);
  if (faults !== COPIES && faults.includes('groups') && 'system' in target && target.system !== 'shardkv')
    throw new UsageError('The fault "groups" applies only to shardkv.');
  const seed = options.seed ?? String(randomInt(MAX_SEED));
  const folder = options.out ?? '.lockstep/chaos';
  ignoreInGit(folder);
  const view = new ChaosView(io);
  const { seconds } = options;
  const causes = 'redis' in target ? localize(io, 'clients alone') : [faults].flat().join(', ');
  io.out(localize(io, msg`${seconds} s of ${causes}; --seed ${seed}`));
  if ('code' in target) io.out(describeCode(io, target.code));
  const run = { seed, folder, seconds, events: view };
  try {
    if (faults !== COPIES) return await injectFaults(io, { ...run, target, faults });
    if ('redis' in target)
      throw new UsageError('The fault "copies" needs the folders, so leave out --redis.');
    return await copyFolders(io, { ...run, target });
  } catch (error) {
    if (error instanceof ChaosRefused) {
      const why: string = `${error.message}.`;
      throw new UsageError(why);
    }
    if (!(error instanceof ClusterFailed)) throw error;
    io.err(`chaos: ${error.message}`);
    return EXIT.failed;
  }
}

type Run<Options> = Omit<Options, 'signal'> & { readonly events: ChaosView };

/** Runs until the end or Ctrl-C, and then clears the status line. */
function watched<Outcome>(
  view: ChaosView,
  run: (signal: AbortSignal) => Promise<Outcome>,
): Promise<{ outcome: Outcome; isInterrupted: boolean }> {
  return interruptible(async (signal) => ({
    outcome: await run(signal),
    isInterrupted: signal.aborted,
  })).finally(() => view.end());
}

async function copyFolders(io: Io, run: Run<CopiesOptions>): Promise<number> {
  const { folder, events: view } = run;
  const { outcome, isInterrupted } = await watched(view, (signal) => runCopies({ ...run, signal }));
  const { operations, scenes, refusals, violation } = outcome;
  const list = shortPath(join(folder, 'faults.txt'));
  io.out(localize(io, msg`${operations} operations, ${view.faults || 'no faults'}: ${list}`));
  if (violation !== undefined) {
    io.err(`chaos: ${visibleText(violation)}`);
    return EXIT.failed;
  }
  if (scenes > 0)
    io.out(
      localize(
        io,
        msg`No write was lost or mixed up. Refusals, each with its reason in that file: ${refusals}`,
      ),
    );
  else io.err(localize(io, 'chaos: no rollback or clone was checked. This is not a pass.'));
  if (isInterrupted) return EXIT.interrupted;
  return scenes > 0 ? EXIT.ok : EXIT.unknown;
}

async function injectFaults(io: Io, run: Run<ChaosOptions>): Promise<number> {
  const { folder, target, events: view } = run;
  const { outcome, isInterrupted } = await watched(view, (signal) => runChaos({ ...run, signal }));
  const list = shortPath(join(folder, 'faults.txt'));
  io.out(localize(io, msg`${outcome.operations} operations, ${view.faults || 'no faults'}: ${list}`));
  const status = await judge(io, folder, outcome);
  if (status !== EXIT.ok) return status;
  const gap = gapIn(outcome, 'redis' in target || view.faults !== '');
  const unused = outcome.unused?.join(', ') ?? '';
  if (gap !== undefined) io.err(localize(io, gap));
  else if (unused !== '') io.out(localize(io, msg`These faults were never injected: ${unused}.`));
  if (isInterrupted) return EXIT.interrupted;
  return gap === undefined ? EXIT.ok : EXIT.unknown;
}

/** Explains why a linearizable history is no pass, if it isn't. */
function gapIn({ writes }: ChaosOutcome, hadItsFaults: boolean): string | undefined {
  if (writes === 0) return 'chaos: no write was acknowledged. This is not a pass.';
  if (hadItsFaults) return undefined;
  return 'chaos: no fault was injected. This is not a pass. Note that lying-disk also needs kill.';
}

async function judge(
  io: Io,
  folder: string,
  { history, operations, writes, stuck }: ChaosOutcome,
): Promise<number> {
  if (operations === writes) {
    if (stuck === undefined) io.err(localize(io, 'chaos: no read got a reply.'));
    else io.err(localize(io, msg`chaos: no read got a reply: ${stuck}.`));
    return stuck === undefined ? EXIT.unknown : EXIT.failed;
  }
  const html = join(folder, 'picture.html');
  const status = await checkHistory(io, shortPath(history), { model: 'kv', html, drawsViolationsOnly: true });
  if (stuck !== undefined)
    io.err(localize(io, msg`chaos: the store did not recover after the faults ended: ${stuck}.`));
  return status === EXIT.ok && stuck !== undefined ? EXIT.failed : status;
}

function faultsOf(labId: string, { faults }: ChaosCommandOptions): readonly FaultKind[] | typeof COPIES {
  if (faults === COPIES) return COPIES;
  if (faults === undefined) return labId === 'dynamo' ? COPIES : DEFAULT_FAULTS;
  if (labId === 'dynamo') throw new UsageError('dynamo is not linearizable, so its only fault is "copies".');
  return wordsOf(faults).map((name) => {
    if (name === COPIES) throw new UsageError('The fault "copies" runs alone: leave out the others.');
    const kind = FAULT_KINDS.find((each) => each === name);
    if (kind === undefined)
      throw new UsageError(msg`Unknown fault "${name}": choose from ${[...FAULT_KINDS, COPIES].join(', ')}.`);
    return kind;
  });
}

async function targetOf(labId: string, options: ChaosCommandOptions): Promise<ChaosOptions['target']> {
  const labs = await usableLabs();
  const lab = findLab(labs, labId);
  if (lab.id !== 'kv' && lab.id !== 'shardkv' && lab.id !== 'dynamo')
    throw new UsageError(msg`chaos doesn't support ${lab.title}: choose kv, shardkv or dynamo.`);
  if (options.redis !== undefined)
    return { redis: { ...addressOf(options.redis), ...readPassword(options) } };
  const [code] = await chooseCode(labs, lab.id, options, { code: 'ours' });
  const loaded = await loadImplementation(labs, lab, { ...code.options, ...onlySimulated() });
  const { servers, reads, groups = DEFAULT_GROUPS } = options;
  if (lab.id !== 'shardkv' && options.groups !== undefined)
    throw new UsageError('--groups applies only to shardkv.');
  const size = lab.id === 'shardkv' ? { groups } : {};
  return { system: lab.id, servers, ...size, code: codeOf(lab.id, loaded), reads };
}

function addressOf(text: string): RedisAddress {
  const [, host = '', port = ''] = /^(.+):(\d{1,5})$/.exec(text) ?? [];
  if (host === '' || Number(port) < 1 || Number(port) > 65_535)
    throw new UsageError(msg`--redis ${text} is not an address: use the form 127.0.0.1:6379.`);
  return { host: host.replace(/^\[(.*)\]$/, '$1'), port: Number(port) };
}

/** Shows the faults and the operation count. On a terminal, it uses a single line. */
class ChaosView {
  readonly #io: Io;
  readonly #faults = new Map<CountedFault, number>();
  #operations = 0;

  constructor(io: Io) {
    this.#io = io;
  }

  noted(what: string, fault?: CountedFault): void {
    if (fault !== undefined) this.#faults.set(fault, (this.#faults.get(fault) ?? 0) + 1);
    if (this.#io.isLive) this.#show(what);
  }

  answered(operations: number): void {
    this.#operations = operations;
    if (this.#io.isLive) this.#show('reading all keys again');
  }

  /** The number of faults of each kind. */
  get faults(): string {
    return [...this.#faults].map(([fault, count]) => `${count} ${fault}${count === 1 ? '' : 's'}`).join(', ');
  }

  end(): void {
    if (this.#io.isLive) process.stderr.write('\r\u001B[K');
  }

  #show(what: string): void {
    const line = `${this.#operations} operations · ${what}`.slice(0, this.#io.columns - 1);
    process.stderr.write(`\r\u001B[K${this.#io.errColors.dim(line)}`);
  }
}
