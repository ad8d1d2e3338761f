/*
 * Requests that are in flight together may take effect in any order, and waiting for each one is slow. So consecutive
 * commands of a pipeline form a batch, which takes effect atomically. That is one of the outcomes that Redis allows.
 */
import type { Reply } from './reply.ts';
import { eachOf, inSteps } from './steps.ts';
import { OutOfMemory, toError } from './store.ts';
import { keysOf } from './string-commands.ts';
import type { SentStringCommand } from './string-commands.ts';

/** The most keys in a batch. Atomic work pauses the servers, so it must stay short. */
export const BATCH_KEYS = 256;

/** The most bytes in a batch. A nearly full store admits a batch as a whole. */
const BATCH_BYTES = 65_536;

/** Runs a batch atomically. Resolves with undefined if it had no effect, because of a conflict or long values. */
export type Attempt = (batch: readonly SentStringCommand[]) => Promise<readonly Reply[] | undefined>;

/** How a store runs batches. */
export interface BatchRunner {
  /** True if a command can share a batch with commands on other keys. */
  canShare(sent: SentStringCommand): boolean;
  /** A batch of one command can't be split, so it must get its reply. */
  readonly attempt: Attempt;
}

interface Batch {
  readonly commands: SentStringCommand[];
  readonly keys: Set<string>;
  bytes: number;
  canShare: boolean;
}

/** Runs pipelined commands in their order, and returns the replies. The promises never reject. */
export function inBatches(commands: readonly SentStringCommand[], runner: BatchRunner): Promise<Reply>[] {
  return runInOrder(toBatches(commands, runner), runner);
}

/** Returns true if commands are within the limits of one batch. */
export function isSmall(commands: readonly SentStringCommand[]): boolean {
  return keysOf(commands).length <= BATCH_KEYS && bytesOf(commands) <= BATCH_BYTES;
}

function bytesOf(commands: readonly SentStringCommand[]): number {
  return commands.flatMap(({ args }) => args).reduce((sum, { length }) => sum + length, 0);
}

function toBatches(commands: readonly SentStringCommand[], runner: BatchRunner): SentStringCommand[][] {
  const batches: Batch[] = [];
  for (const sent of commands) {
    const own = {
      commands: [sent],
      keys: new Set(keysOf([sent])),
      bytes: bytesOf([sent]),
      canShare: runner.canShare(sent),
    };
    const last = batches.at(-1);
    if (last !== undefined && canJoin(last, own)) join(last, own);
    else batches.push(own);
  }
  return batches.map((batch) => batch.commands);
}

function canJoin(batch: Batch, next: Batch): boolean {
  const newKeys = [...next.keys].filter((key) => !batch.keys.has(key)).length;
  // Any number of commands on one key become a single write, in every store.
  if (batch.keys.size === 1 && newKeys === 0) return true;
  const hasRoom = batch.keys.size + newKeys <= BATCH_KEYS && batch.bytes + next.bytes <= BATCH_BYTES;
  return batch.canShare && next.canShare && hasRoom;
}

function join(batch: Batch, next: Batch): void {
  batch.commands.push(...next.commands);
  for (const key of next.keys) batch.keys.add(key);
  batch.bytes += next.bytes;
  batch.canShare &&= next.canShare;
}

function runInOrder(
  batches: readonly (readonly SentStringCommand[])[],
  runner: BatchRunner,
): Promise<Reply>[] {
  const steps = batches.map((commands) => ({ commands }));
  return inSteps(steps, ({ commands }) => eachOf(commands, answer(commands, runner)));
}

/** A batch that can't run as a whole runs in halves. Retrying it instead could lose to other clients forever. */
async function answer(
  batch: readonly SentStringCommand[],
  runner: BatchRunner,
): Promise<readonly (Reply | Promise<Reply>)[]> {
  try {
    const replies = await runner.attempt(batch);
    if (replies !== undefined) return replies;
  } catch (error) {
    // In a full store, the reads and deletions among these commands must still work.
    const canSplit = error instanceof OutOfMemory && batch.length > 1;
    if (!canSplit) return batch.map(({ command }) => toError(error, command.isWrite));
  }
  const middle = Math.ceil(batch.length / 2);
  return runInOrder([batch.slice(0, middle), batch.slice(middle)], runner);
}
