import type { Files, OpenFile, HostOptions, ParentProcess, RunningHost } from '@lockstep/host';
import { SLOW_SYNC_MS, type DiskFault, type FaultOrder } from './orders.ts';

type Change = (file: OpenFile) => Promise<void>;

/**
 * A file system that keeps unsynced writes in the process's memory, so that a kill acts like a power cut. (The
 * operating system's page cache would survive the kill.) It can also inject disk faults.
 */
export class FaultyFiles implements Files {
  readonly #files: Files;
  /** Renames since the last directory sync. */
  #renames: (readonly [from: string, to: string])[] = [];
  fault: DiskFault = 'none';

  constructor(files: Files) {
    this.#files = files;
  }

  path(name: string): string {
    return this.#files.path(name);
  }

  async read(name: string): Promise<Uint8Array | undefined> {
    await this.#rename();
    return this.#files.read(name);
  }

  readPart(name: string, position: number, length: number): Promise<Uint8Array> {
    return this.#files.readPart(name, position, length);
  }

  async list(): Promise<string[]> {
    await this.#rename();
    return this.#files.list();
  }

  async size(name: string): Promise<number | undefined> {
    await this.#rename();
    return this.#files.size(name);
  }

  async open(name: string, keep?: 'keep'): Promise<OpenFile> {
    await this.#rename();
    return new FaultyFile(await this.#files.open(name, keep), () => this.fault);
  }

  rename(from: string, to: string): Promise<void> {
    this.#renames.push([from, to]);
    return Promise.resolve();
  }

  /** Takes effect at once, which is one of the valid outcomes after a crash. */
  async remove(name: string): Promise<void> {
    await this.#rename();
    await this.#files.remove(name);
  }

  async syncDirectory(): Promise<void> {
    if (this.fault === 'lies') return;
    await this.#rename();
    await this.#files.syncDirectory();
  }

  async #rename(): Promise<void> {
    const renames = this.#renames;
    this.#renames = [];
    for (const [from, to] of renames) await this.#files.rename(from, to);
  }
}

/** A file whose changes are kept in memory until they are synced. */
class FaultyFile implements OpenFile {
  readonly #file: OpenFile;
  readonly #fault: () => DiskFault;
  #changes: Change[] = [];

  constructor(file: OpenFile, fault: () => DiskFault) {
    this.#file = file;
    this.#fault = fault;
  }

  write(bytes: Uint8Array, position: number): Promise<void> {
    if (this.#fault() === 'full') return Promise.reject(systemError('ENOSPC', 'no space left on device'));
    this.#changes.push(async (file) => {
      const isTorn = this.#fault() === 'tears';
      await file.write(isTorn ? bytes.subarray(0, bytes.length / 2) : bytes, position);
      if (isTorn) process.kill(process.pid, 'SIGKILL');
    });
    return Promise.resolve();
  }

  truncate(length: number): Promise<void> {
    this.#changes.push((file) => file.truncate(length));
    return Promise.resolve();
  }

  async sync(): Promise<void> {
    switch (this.#fault()) {
      case 'lies':
        return;
      case 'fails':
        this.#changes = [];
        throw systemError('EIO', 'i/o error');
      case 'slow':
        await new Promise((resolve) => setTimeout(resolve, SLOW_SYNC_MS));
        break;
      default:
    }
    const changes = this.#changes;
    this.#changes = [];
    for (const change of changes) await change(this.#file);
    await this.#file.sync();
  }

  close(): Promise<void> {
    return this.#file.close();
  }
}

function systemError(code: string, why: string): Error {
  return Object.assign(new Error(`${code}: ${why} (injected fault)`), { code });
}

/**
 * Applies the faults that the parent process requests, including requests that arrive before the Host has started.
 */
export class TakenFaults {
  #files: FaultyFiles | undefined;
  #running: RunningHost | undefined;
  #cutOff: ReadonlySet<string> = new Set();
  #disk: DiskFault = 'none';

  constructor(parent: Pick<ParentProcess<never>, 'listen'>) {
    parent.listen((message) => this.#obey(message as FaultOrder));
  }

  /** The option for `startHost`. */
  readonly wrapFiles: NonNullable<HostOptions['wrapFiles']> = (files) => {
    this.#files = new FaultyFiles(files);
    this.#files.fault = this.#disk;
    return this.#files;
  };

  /** Applies the pending faults to the Host that has just started. */
  started(running: RunningHost): void {
    this.#running = running;
    running.cutOff(this.#cutOff);
  }

  #obey({ cutOff, disk }: FaultOrder): void {
    this.#cutOff = new Set(cutOff);
    this.#disk = disk;
    if (this.#files !== undefined) this.#files.fault = disk;
    this.#running?.cutOff(this.#cutOff);
  }
}
