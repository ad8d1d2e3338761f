import type { KvClerk } from '@lockstep/api';
import { LOG_FACTOR } from '../../shared/limits.ts';
import { boundLog, NO_VERSION } from '../costs.ts';
import { inParallel } from '../stage.ts';
import type { Stage, Step } from '../stage.ts';

/**
 * A block has an odd length and mixes characters of one to four bytes. Code that cuts the text into fixed-size pieces
 * will soon split a character.
 */
const WIDE_BLOCK = 'é鍵😀"\\\n'.padEnd(58, '.');
const WIDE_BYTES = 63;
const LABEL = 7;

/** Returns a text of this many bytes. Its blocks are numbered, so a misplaced piece changes the text. */
function textOf(bytes: number, isAscii: boolean): string {
  const block = isAscii ? '.'.repeat(WIDE_BYTES) : WIDE_BLOCK;
  const blocks = Math.floor(bytes / (LABEL + WIDE_BYTES));
  const text = Array.from({ length: blocks }, (_, i) => `${i}`.padStart(LABEL, '0') + block).join('');
  return text + '.'.repeat(bytes % (LABEL + WIDE_BYTES));
}

/** Writes two long keys that differ only in their last character. */
export const longKeys: Step = async (stage, bytes, faults) => {
  const prefix = textOf(Math.max(0, bytes - 1), faults.variation % 2 === 0);
  const keys = [`${prefix}a`, `${prefix}b`];
  await stage.run(stage.one, `appends to keys of ${bytes} bytes`, async (machine) => {
    for (const key of keys) await stage.append(machine, key);
  });
  await stage.crash(faults);
  await stage.readKeys(keys);
};

/** Above this value of `maxLogBytes`, filling the log several times would take too long to simulate. */
const FILLED_BYTES = 20_000;

/** Fills the log with a few large entries. A server that counts entries instead of bytes doesn't notice. */
async function fillLog(stage: Stage, isRejected: boolean): Promise<void> {
  const { maxLogBytes = Infinity } = stage.settings;
  if (maxLogBytes > FILLED_BYTES) return;
  const value = textOf(maxLogBytes + 100, true);
  const put = (clerk: KvClerk): Promise<unknown> =>
    isRejected ? clerk.putIf('filled', value, NO_VERSION) : clerk.put('filled', value);
  await stage.run(stage.one, 'enough for a snapshot', async (machine) => {
    await inParallel(LOG_FACTOR + 2, 1, () => stage.write(machine, () => put(stage.clerk(machine))));
    await stage.append(machine, 'filled');
  });
  await boundLog(stage);
}

const PIECES = 16;

/**
 * Fills the log once, with many entries. This catches a server that ignores `maxLogBytes` and takes snapshots too
 * often.
 */
async function fillLogInPieces(stage: Stage): Promise<void> {
  const { maxLogBytes } = stage.settings;
  if (maxLogBytes === undefined) return;
  const value = textOf(Math.floor(maxLogBytes / PIECES), true);
  const before = stage.countSnapshots();
  await stage.run(stage.one, 'enough for a snapshot', (machine) =>
    inParallel(PIECES, 4, () => stage.write(machine, () => stage.clerk(machine).put('filled', value))),
  );
  stage.boundSnapshots(before);
}

const SMALL_WRITES = 6;
/** With more servers, copying the largest value would take too much real time. */
const FEW_SERVERS = 4;

/** Writes a large value while small writes continue. A server that was down then has to catch up. */
export const largeValues: Step = async (stage, drawn, faults) => {
  const bytes = stage.cluster.servers.length > FEW_SERVERS ? Math.ceil(drawn / 4) : drawn;
  await fillLogInPieces(stage);
  await fillLog(stage, faults.variation % 2 === 0);
  const [key, beside] = [stage.freshKey(), stage.freshKey()];
  const text = textOf(bytes, faults.variation < 3);
  const writes: readonly ((clerk: KvClerk) => Promise<unknown>)[] = [
    (clerk) => clerk.putIf(key, text, 1),
    (clerk) => clerk.put(key, text),
    (clerk) => clerk.append(key, text),
  ];
  // Replicating a large value is expensive, so a replicated store gets only one.
  const chosen = writes.filter((_, i) => stage.isAlone || i === faults.variation % writes.length);
  await stage.weaken(faults);
  await stage.run(stage.one, `a value of ${bytes} bytes`, async (machine) => {
    const clerk = stage.clerk(machine);
    for (const write of chosen) {
      await stage.write(machine, () => clerk.put(key, ''));
      await Promise.all([
        stage.write(machine, () => write(clerk)),
        inParallel(SMALL_WRITES, 3, () => stage.append(machine, beside)),
      ]);
      if (write !== chosen.at(-1)) await clerk.get(key);
    }
    await stage.append(machine, key);
  });
  await stage.crash(faults);
  await stage.readKeys([key, beside]);
  await boundLog(stage);
};
