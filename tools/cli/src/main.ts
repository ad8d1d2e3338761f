import { run } from './run.ts';
import { comesFromFullDisk, FULL_DISK } from './system/full-disk.ts';
import { EXIT } from './terminal/exit.ts';
import { processIo } from './terminal/io.ts';
import { ownKeyboard } from './terminal/keyboard.ts';

/** How long a failed command's pending work may take to end by itself. */
const GRACE_MS = 1000;

// A write in a timer or an event handler has no caller that could catch its error.
process.on('uncaughtExceptionMonitor', (error) => {
  if (!comesFromFullDisk(error)) return;
  process.stderr.write(`lockstep: ${FULL_DISK}\n`);
  process.exit(EXIT.usage);
});

const status = await run(process.argv.slice(2), { ...processIo(), keyboard: ownKeyboard });
process.exitCode = status;
// An error can leave a child process, a server or a timer behind, which would keep this process alive for ever.
if (status === EXIT.fault || status === EXIT.usage) setTimeout(exitWhenWritten, GRACE_MS).unref();

/** A slow reader of a pipe still gets all the output. */
function exitWhenWritten(): void {
  process.stdout.write('', () => process.stderr.write('', () => process.exit()));
}
