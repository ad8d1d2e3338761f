/* Reads single keys from a terminal, without an echo and without waiting for Enter. */
import { readFileSync } from 'node:fs';
import type { Readable } from 'node:stream';
import { isatty } from 'node:tty';

/** A terminal's input. */
export interface Keyboard extends Readable {
  setRawMode(isRaw: boolean): unknown;
}

/** In raw mode, these arrive as characters, and the terminal sends no signal. */
const [CTRL_C, CTRL_D, CTRL_Z] = ['\u0003', '\u0004', '\u001a'];

/** Returns the process's keyboard, if the user sits at a terminal that is ours to read. */
export function ownKeyboard(): Keyboard | undefined {
  return isatty(0) && isatty(1) && !isInBackground() ? process.stdin : undefined;
}

/** The system stops a background job that touches the terminal's input. Only Linux says so beforehand. */
function isInBackground(): boolean {
  try {
    const stat = readFileSync('/proc/self/stat', 'utf8');
    // The program's name comes before these fields, and may contain spaces.
    const [, , group, , , foregroundGroup] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return foregroundGroup !== '-1' && foregroundGroup !== group;
  } catch {
    return false;
  }
}

/**
 * Passes on what the user types, until the result is disposed. If the process ends before that, Node restores the
 * terminal's mode.
 *
 * @param onText gets one key, or several characters if they were pasted or belong to a key such as an arrow.
 * @param onEnd is called for Ctrl-C and Ctrl-D, and if the terminal is gone.
 */
export function readKeys(keyboard: Keyboard, onText: (text: string) => void, onEnd: () => void): Disposable {
  const onData = (text: string): void => {
    if (text.includes(CTRL_C) || text.includes(CTRL_D)) onEnd();
    else if (text.includes(CTRL_Z)) suspend(keyboard);
    else onText(text);
  };
  // Restoring the mode of a closed terminal raises an error too, so that listener stays.
  keyboard.setEncoding('utf8').on('error', onEnd).on('end', onEnd).on('data', onData).resume();
  keyboard.setRawMode(true);
  return {
    [Symbol.dispose]: () => {
      keyboard.off('end', onEnd).off('data', onData).pause();
      keyboard.setRawMode(false);
    },
  };
}

/** Stops the whole job, including npx, as the terminal would. Returns when the shell resumes it. */
function suspend(keyboard: Keyboard): void {
  if (process.platform === 'win32') return;
  keyboard.setRawMode(false);
  process.kill(0, 'SIGTSTP');
  keyboard.setRawMode(true);
}
