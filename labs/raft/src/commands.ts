/**
 * A command of the lab's service: a readable operation plus a nonce. The nonce can't be guessed, so an implementation
 * can't apply a command that was never proposed. Each call of `start` gets a new command, so a command has at most
 * one place in the log.
 */
export type Command = string;

/** Creates the command for one call of `start`. */
export function makeCommand(operation: string, nonce: string): Command {
  return `${operation}#${nonce}`;
}

/** Returns a command without its nonce. */
export function operationOf(command: Command): string {
  const end = command.lastIndexOf('#');
  return end < 0 ? command : command.slice(0, end);
}

/** Formats a command for a message: quoted, shortened, and without its nonce. */
export function show(command: Command): string {
  const operation = operationOf(command);
  return operation.length <= 24
    ? `"${operation}"`
    : `"${operation.slice(0, 12)}…" (${operation.length} characters)`;
}

/** Like {@link show}, but adds the start of the nonce if one of the other commands would look the same. */
export function showAmong(command: Command, others: readonly Command[]): string {
  const shown = show(command);
  const end = command.lastIndexOf('#');
  if (end < 0 || !others.some((other) => other !== command && show(other) === shown)) return shown;
  return shown.replace(/"(?=[^"]*$)/, () => `${command.slice(end, end + 5)}"`);
}

/** A command wrapped in an object, so that the caller can mutate it later. */
export interface Box {
  readonly text: Command;
}

/** The text that {@link change} leaves behind. */
export const CHANGED = 'changed after it was handed over';

/** Mutates data, to expose an implementation that didn't copy it. In a list, only the first item changes. */
export function change(data: unknown): void {
  if (typeof data !== 'object' || data === null) return;
  for (const key of Array.isArray(data) ? [0] : Object.keys(data)) {
    const part: unknown = Reflect.get(data, key);
    if (typeof part === 'string') Reflect.set(data, key, CHANGED);
    else change(part);
  }
}

/** Converts an applied value to a command. Any other value gets a placeholder name that can't match a real command. */
export function asCommand(value: unknown): Command {
  if (typeof value === 'string') return value;
  if (typeof value === 'object' && value !== null) {
    const { text } = value as Partial<Box>;
    if (typeof text === 'string') return text;
  }
  if (value === null) return 'null (not a command)';
  if (Array.isArray(value)) return 'an array (not a command)';
  return typeof value === 'object' ? 'an object (not a command)' : `${typeof value} (not a command)`;
}
