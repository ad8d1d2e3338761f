import { msg } from '@lockstep/sentences';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { mkdir, readdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { DiskError, outputPath } from '@lockstep/api';
import { isTemporaryName, messageOf, writeWhole } from '@lockstep/files';
import { lockDirectory, SocketFolder, type DirectoryLock, type PeerAddress } from '@lockstep/host';
import { JobRefusedError } from './job-spec.ts';
import { readManifest, writeManifest } from './manifest.ts';
import { digestOfFile } from './read-file.ts';
import { differingInput, compareJobFingerprints, type Relation } from './same-job.ts';

/** A hidden folder next to the outputs. The job's file store doesn't expose it. */
export const CONTROL = '.mr';
const NODES = 'nodes';
/** The committed outputs wait here until all of them exist. */
const STAGE = 'committed';
const SCRATCH = 'outputs';
/** The bundles of the application and of a custom implementation. */
const CODE = ['app.mjs', 'mapreduce.cjs'] as const;
/** The name of a committed output. */
const COMMITTED = /^part-\d+$/;
/** A killed command's processes outlive it for a moment, and may still add files to a folder that is being removed. */
const REMOVAL = { recursive: true, force: true, maxRetries: 10 } as const;

/** The job that is about to use a folder. */
interface Claim {
  readonly fingerprint: string;
  readonly reduceTasks: number;
}

/** The state of an output folder when it was opened. */
export type OutputFolderState = 'new' | 'unfinished' | 'finished';

/**
 * A job's output folder. Its `.mr` subfolder identifies the job, so that the same command can resume it and a
 * different one is rejected. It hides the outputs of an unfinished job. During a run, the nodes keep their files
 * there too.
 */
export class Workspace {
  readonly #out: string;
  readonly #control: string;
  readonly #stage: string;
  readonly #reduceTasks: number;
  readonly #lock: DirectoryLock;
  readonly #job: string;
  readonly found: OutputFolderState;
  /** If the relation isn't `same`, the job must write to {@link scratch} and then call {@link adopt}. */
  readonly relation: Relation;
  readonly #sockets: SocketFolder;

  private constructor(
    out: string,
    job: Claim,
    { lock, sockets }: { readonly lock: DirectoryLock; readonly sockets: SocketFolder },
    folderState: OutputFolderState,
    relation: Relation,
  ) {
    this.#out = out;
    this.#control = join(out, CONTROL);
    this.#stage = join(this.#control, STAGE);
    this.#reduceTasks = job.reduceTasks;
    this.#job = job.fingerprint;
    this.#lock = lock;
    this.#sockets = sockets;
    this.found = folderState;
    this.relation = relation;
  }

  /**
   * Locks the folder for a job, creating it if necessary.
   *
   * @throws {@link JobRefusedError} if the folder holds anything else, or another command is using it.
   */
  static async open(out: string, job: Claim): Promise<Workspace> {
    const control = join(out, CONTROL);
    const names = await namesIn(out);
    // A job records itself before it writes anything else.
    if (names.some((name) => name !== CONTROL) && (await readManifest(control)) === undefined)
      throw new JobRefusedError(msg`${out} is not empty and doesn't belong to a job: choose another --out.`);
    const lock = await lockFor(control, out);
    try {
      const stored = await readManifest(control);
      const related = stored === undefined ? 'different' : compareJobFingerprints(stored, job.fingerprint);
      // A different job may reuse the folder if no output has been committed yet. The earlier command may just have
      // had a typo.
      const isNew = stored === undefined || (related !== 'same' && (await outputsOf(out)).size === 0);
      const relation = isNew ? 'same' : related;
      if (stored !== undefined && relation === 'different')
        throw anotherJob(out, await namesIn(out), differingInput(stored, job.fingerprint));
      if (relation === 'same' && stored !== job.fingerprint) writeManifest(control, job.fingerprint);
      const isComplete = countOutputs(await namesIn(out), job.reduceTasks) === job.reduceTasks;
      const found = isNew ? 'new' : isComplete ? 'finished' : 'unfinished';
      const sockets = await SocketFolder.open(control);
      const workspace = new Workspace(out, job, { lock, sockets }, found, relation);
      await workspace.clean();
      return workspace;
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  /** Returns the folder in which the job commits its outputs. It has those of earlier runs. */
  async stage(): Promise<string> {
    await mkdir(this.#stage, { recursive: true });
    // An earlier run may have stopped while it published them.
    await this.#moveOutputs(this.#out, this.#stage);
    return this.#stage;
  }

  /** Moves the committed outputs into the output folder. */
  async publish(): Promise<void> {
    await this.#moveOutputs(this.#stage, this.#out);
    await rm(this.#stage, REMOVAL);
  }

  /** An output is only ever in one folder. So if both have its name, the visible file is the user's. */
  async #moveOutputs(from: string, to: string): Promise<void> {
    const names = outputNames(this.#reduceTasks).filter((name) => existsSync(join(from, name)));
    const taken = names.find((name) => existsSync(join(to, name)));
    if (taken !== undefined)
      throw new JobRefusedError(
        msg`The job didn't write ${join(this.#out, taken)}, but needs that name. Move the file, and run the
            command again.`,
      );
    for (const name of names) await rename(join(from, name), join(to, name));
  }

  /** An empty folder for outputs that must not be mixed with the committed ones yet. */
  scratch(): string {
    return this.makeFolder(SCRATCH);
  }

  /**
   * Commits the missing outputs from the scratch folder.
   *
   * @throws {@link JobRefusedError} if an output differs from the committed one.
   */
  async adopt(): Promise<void> {
    const scratch = join(this.#control, NODES, SCRATCH);
    const committed = await outputsOf(this.#out);
    const outputs = (await namesIn(scratch)).filter((name) => COMMITTED.test(name));
    for (const name of outputs) {
      const earlier = committed.get(name);
      if (
        earlier === undefined ||
        (await digestOfFile(join(scratch, name))) === (await digestOfFile(earlier))
      )
        continue;
      throw new JobRefusedError(
        msg`${this.#out} holds outputs of another version of Lockstep, which differ from this job's: remove
          it, or choose another --out.`,
      );
    }
    for (const name of outputs.filter((one) => !committed.has(one))) {
      await mkdir(this.#stage, { recursive: true });
      await rename(join(scratch, name), join(this.#stage, name));
    }
    writeManifest(this.#control, this.#job);
  }

  /** Counts the committed outputs. */
  async committed(): Promise<number> {
    return countOutputs((await outputsOf(this.#out)).keys(), this.#reduceTasks);
  }

  /** Writes a bundle where the nodes can load it. */
  place(name: (typeof CODE)[number], code: string): string {
    const path = join(this.#control, name);
    writeWhole(path, code, { isScratch: true });
    return path;
  }

  /** Creates an empty folder for a node. A restarted node loses its disk. */
  makeFolder(id: string): string {
    const folder = join(this.#control, NODES, id);
    rmSync(folder, REMOVAL);
    mkdirSync(folder, { recursive: true });
    return folder;
  }

  /** Returns a Unix socket for each node. */
  makeAddresses(ids: readonly string[]): Record<string, PeerAddress> {
    return this.#sockets.addressesOf(ids);
  }

  /** Removes the job's working files, which are all in `.mr`. All of the job's processes must have exited. */
  async clean(): Promise<void> {
    for (const name of await namesIn(this.#stage))
      if (name.startsWith('tmp-')) await rm(join(this.#stage, name), { force: true });
    for (const name of await namesIn(this.#control)) {
      if (
        name === NODES ||
        CODE.some((code) => code === name) ||
        name.endsWith('.sock') ||
        isTemporaryName(name)
      )
        await rm(join(this.#control, name), REMOVAL);
    }
    this.#sockets.clean();
  }

  /** Cleans up and unlocks the folder. */
  async [Symbol.asyncDispose](): Promise<void> {
    await using _lock = this.#lock;
    await this.clean();
  }
}

/** An unfinished job hides its outputs, so its folder looks empty. */
function anotherJob(out: string, names: readonly string[], input: string | undefined): JobRefusedError {
  if (input !== undefined)
    return new JobRefusedError(
      msg`${out} belongs to another job, because the input ${input} was changed, added or removed: remove the
          folder to start over, or choose another --out.`,
    );
  return new JobRefusedError(
    names.some((name) => COMMITTED.test(name))
      ? msg`${out} holds the outputs of another job (application, options, inputs, --reduce or --split differ):
          remove it, or choose another --out.`
      : msg`${out} holds an unfinished job with another application, options, inputs, --reduce or --split:
          remove it to start over, or choose another --out.`,
  );
}

async function lockFor(control: string, out: string): Promise<DirectoryLock> {
  try {
    return await lockDirectory(control);
  } catch (error) {
    if (error instanceof DiskError)
      throw new JobRefusedError(msg`Another command is using ${out}: ${error.message}.`);
    throw new JobRefusedError(msg`${out} can't be created: ${messageOf(error)}.`);
  }
}

/** Returns the path of each committed output by its name, whether it's published or not. */
async function outputsOf(out: string): Promise<Map<string, string>> {
  const outputs = new Map<string, string>();
  for (const folder of [join(out, CONTROL, STAGE), out])
    for (const name of await namesIn(folder)) if (COMMITTED.test(name)) outputs.set(name, join(folder, name));
  return outputs;
}

function outputNames(reduceTasks: number): string[] {
  return Array.from({ length: reduceTasks }, (_, task) => outputPath('', task).slice(1));
}

function countOutputs(found: Iterable<string>, reduceTasks: number): number {
  const names = new Set(found);
  return outputNames(reduceTasks).filter((name) => names.has(name)).length;
}

async function namesIn(folder: string): Promise<string[]> {
  try {
    return await readdir(folder);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return [];
    if (code === 'ENOTDIR') throw new JobRefusedError(msg`${folder} is not a folder.`);
    throw error;
  }
}
