import type { Sentence } from '@lockstep/test-harness/suite';
import { CAPACITY, ERRNO, type Inode } from '../../files/file-system.ts';
import { NOT_YET, type FileOperation } from '../../files/gate.ts';
import { raiseDoubt } from '../../run/doubts.ts';
import { say as sayOfGo } from '../../run/words.ts';
import type { Fault } from './job.ts';
import type { Step } from './steps.ts';
import type { Process, GuestRequest } from './process.ts';
import { broken, say } from './words.ts';

/** A job of MIT's size needs about 100 files. */
const MAX_FILES = 10_000;
/** How much of what one process writes to a file a report can search. */
const KEPT = { writes: 256, bytes: 16_384 };
/** A process that opens one file this often is waiting for something, and gets a slower disk. */
const POLLING = { after: 300, ms: 20 };

/** The file operations of one process. They take time, so processes interleave, and each can meet a fault. */
export class FileAccess {
  readonly #process: Process;
  readonly #putOff: { readonly step: Step; readonly fault: Fault | undefined }[] = [];
  /** The operations that may happen when their goroutines call again, with the lines that made them. */
  readonly #allowed: (Step & Pick<GuestRequest, 'lines'>)[] = [];
  /** The number of writes to each file since it was opened. Only the first is a deed. */
  readonly #writes = new WeakMap<Inode, number>();

  constructor(process: Process) {
    this.#process = process;
  }

  /** See `Gate`. */
  gate(operation: FileOperation, perform: () => number): number {
    if (!this.#process.isRunning) return NOT_YET;
    const { kind, path: subject, inode } = operation;
    const at = this.#allowed.findIndex((one) => one.kind === kind && one.subject === subject);
    if (at >= 0) return this.#perform(operation, perform, this.#allowed.splice(at, 1)[0]?.lines ?? []);
    const step = { kind, subject, to: operation.to };
    const fault = this.#process.job.faultAt(this.#process, step);
    // Most operations are small writes. Only those whose number is a power of two take time.
    const count = (inode && this.#writes.get(inode)) ?? 0;
    if (fault === undefined && (count & (count + 1)) !== 0) return this.#perform(operation, perform, []);
    this.#putOff.push({ step, fault });
    return NOT_YET;
  }

  /** The goroutine whose operation was put off is now waiting. */
  wait(question: GuestRequest): void {
    const process = this.#process;
    const { lines } = question;
    const { step, fault } = this.#putOff.shift() ?? {};
    if (step === undefined) return question.answer();
    const isPolling = step.kind !== 'write' && process.repeats(step.subject) > POLLING.after;
    process.schedule(step, fault, lines, isPolling ? POLLING.ms : process.job.diskMs, () => {
      this.#allowed.push({ ...step, lines });
      question.answer();
    });
  }

  #perform(operation: FileOperation, perform: () => number, lines: GuestRequest['lines']): number {
    const { kind, path, to, bytes } = operation;
    const { job, node } = this.#process;
    const { folder } = job;
    const oldSize = (operation.inode ?? folder.find(to ?? path))?.size;
    const errno = perform();
    const inode = operation.inode ?? folder.find(to ?? path);
    const count =
      kind === 'write' && errno === 0 && inode !== undefined ? this.#writes.get(inode) : undefined;
    const file = folder.nameOf(path);
    if (count === undefined) {
      const isSuspect = (inode?.size ?? 0) < (oldSize ?? 0);
      const text = this.#describe(operation, errno, oldSize, inode?.size ?? 0);
      this.#process.note({ kind, subject: path, to, text, isSuspect }, lines, {
        path: file,
        isRead: kind === 'open',
      });
      if (inode !== undefined && kind === 'create') this.#writes.delete(inode);
    }
    if (inode !== undefined && kind === 'write')
      this.#writes.set(inode, (count ?? 0) + Number(bytes !== undefined));
    if (bytes !== undefined && (count ?? 0) < KEPT.writes)
      this.#process.context.peek?.({
        kind: 'written',
        task: this.#process.taskIndex,
        file,
        data: bytes.toString('latin1', 0, KEPT.bytes),
      });
    if (errno === ERRNO.ENOSPC)
      job.abort(broken('full disk/bytes', { node, name: file, mib: CAPACITY >> 20 }, { kind: 'budget' }));
    if (errno === 0 && oldSize === undefined && kind !== 'rename' && ++job.created > MAX_FILES) {
      raiseDoubt(() => sayOfGo('file limit', { count: MAX_FILES }));
      job.abort(
        broken(
          'full disk/files',
          { node, name: folder.nameOf(to ?? path), count: MAX_FILES },
          { kind: 'budget' },
        ),
      );
    }
    return errno;
  }

  #describe(
    { kind, path, to }: FileOperation,
    errno: number,
    oldSize: number | undefined,
    size: number,
  ): Sentence {
    const { folder } = this.#process.job;
    const values = { name: folder.nameOf(path), to: folder.nameOf(to ?? ''), size, oldSize: oldSize ?? 0 };
    if (errno !== 0) {
      const error = Object.entries(ERRNO).find(([, number]) => number === errno)?.[0] ?? '';
      return say(errno === ERRNO.ENOENT ? 'file/missing' : 'file/failed', {
        ...values,
        operation: kind,
        error,
      });
    }
    if (oldSize !== undefined && kind === 'create')
      return say(size < oldSize ? 'file/truncate' : 'file/reopen', values);
    return say(oldSize !== undefined && kind === 'rename' ? 'file/replace' : `file/${kind}`, values);
  }
}
