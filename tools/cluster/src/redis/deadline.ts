/*
 * A client that gets no reply in time sends its commands again, and we can't tell a copy from a new command. So we
 * answer a write before that, even if the answer is an error, and start no write that the client may have given up on.
 */
import { RequestTimeoutError } from './clerks.ts';

/** By default, redis-py and go-redis wait five seconds for a reply. */
export const REPLY_WITHIN_MS = 4_000;

/** The time for a whole pipeline, if its client has a limit on that. The commands that are left need replies too. */
export const PIPELINE_WITHIN_MS = 3_000;

/** The time by which a pipeline needs its next reply. Once it has passed, it doesn't move again. */
export class Deadline {
  #replyBy = Infinity;
  #pipelineBy: number | undefined;
  /** True if the client's timeout covers all replies to a pipeline, instead of each one. */
  readonly #timesPipelines: () => boolean;

  constructor(timesPipelines: () => boolean) {
    this.#timesPipelines = timesPipelines;
  }

  get hasPassed(): boolean {
    return this.#leftMs <= 0;
  }

  get #leftMs(): number {
    return Math.min(this.#replyBy, this.#pipelineBy ?? Infinity) - performance.now();
  }

  /** Notes that the client has been waiting for us since this time. */
  restart(since: number = performance.now()): void {
    if (this.hasPassed) return;
    this.#replyBy = since + REPLY_WITHIN_MS;
    if (this.#timesPipelines()) this.#pipelineBy ??= since + PIPELINE_WITHIN_MS;
  }

  /** Notes that we are waiting for the client, to send more or to read its replies. */
  suspend(): void {
    if (!this.hasPassed) this.#replyBy = Infinity;
  }

  /** Rejects with {@link RequestTimeoutError} if the deadline passes first. That doesn't stop the work. */
  async race<T>(work: Promise<T>): Promise<T> {
    const late = Promise.withResolvers<never>();
    let timer: NodeJS.Timeout | undefined;
    // Each reply moves the deadline, so look again when the timer fires.
    const watch = (): void => {
      if (this.hasPassed) late.reject(new RequestTimeoutError('the deadline has passed'));
      else timer = setTimeout(watch, Math.min(this.#leftMs, PIPELINE_WITHIN_MS));
    };
    watch();
    try {
      return await Promise.race([work, late.promise]);
    } finally {
      clearTimeout(timer);
    }
  }
}

/** Work that a client may be waiting for. */
export interface WithDeadline {
  /** Absent if the client's pipeline has no write, so that sending it again does no harm. */
  readonly deadline?: Deadline | undefined;
}

/** True if the client of one of these commands may have given up on it. */
export function isOverdue(commands: readonly WithDeadline[]): boolean {
  return commands.some(({ deadline }) => deadline?.hasPassed);
}

/** Throws {@link RequestTimeoutError} if the commands are overdue. Call this right before their write is sent. */
export function checkInTime(commands: readonly WithDeadline[]): void {
  if (isOverdue(commands)) throw new RequestTimeoutError('the deadline has passed');
}
