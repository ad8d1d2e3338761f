import type { Sentence } from '@lockstep/simulator/suite';
import { types } from 'node:util';
import { say } from '../run/words.ts';
import type { TextPosition } from './inserted-text.ts';

/*
 * In a compartment, an undeclared name evaluates to `undefined`. So `process.env` fails with "Cannot read properties
 * of undefined". That doesn't tell the student that `process` doesn't exist.
 */

const NAME = '[\\w$]+';
const NO_FUNCTION = new RegExp(`^(${NAME}) is not a (?:function|constructor)$`);
const OF_UNDEFINED = /^Cannot (?:read|set) properties of undefined/;
/** The engine points at the property being read, or just after the property being set. */
const BEFORE = new RegExp(`(?<![\\w$.])(${NAME})\\s*(?:\\.\\s*(?:${NAME}\\s*)?|\\[)$`);
const AFTER_INSTANCEOF = new RegExp(`(?<=\\binstanceof\\s+)${NAME}`, 'g');

/** The globals of Node and browsers that code is likely to try. The list is fixed, so verdicts don't depend on Node. */
const PLATFORM_NAMES = new Set(
  `AbortController AbortSignal Atomics Blob BroadcastChannel Buffer Bun CustomEvent Deno DOMException Event EventTarget
  FinalizationRegistry Intl MessageChannel ReadableStream Request Response SharedArrayBuffer Temporal
  TextDecoder TextEncoder URL URLSearchParams WeakRef WebAssembly WebSocket Worker WritableStream XMLHttpRequest
  __dirname __filename alert atob btoa clearImmediate crypto document exports fetch global indexedDB localStorage module
  navigator performance process require requestAnimationFrame self sessionStorage setImmediate window`.split(
    /\s+/,
  ),
);

/** Says why a name is missing. Unless Node or a browser has that global, it's a typo or a forgotten import. */
export function describeMissing(name: string | undefined): Sentence | undefined {
  if (name === undefined) return undefined;
  return say(PLATFORM_NAMES.has(name) ? 'missing name' : 'undeclared name', { name });
}

/**
 * Returns the undeclared name that caused the error, if any.
 *
 * @param js the bundled code that threw.
 * @param at the position of the error in that code.
 */
export function missingName(error: unknown, js: string, at: TextPosition | undefined): string | undefined {
  if (at === undefined || !types.isNativeError(error)) return undefined;
  const message: unknown = Object.getOwnPropertyDescriptor(error, 'message')?.value;
  if (typeof message !== 'string') return undefined;
  const line = js.split('\n')[at.line - 1] ?? '';
  if (message === "Right-hand side of 'instanceof' is not an object")
    return line.match(AFTER_INSTANCEOF)?.find((one) => !(one in globalThis) && !mayBeDeclared(one, js));
  const before = line.slice(0, at.column - 1);
  const name =
    NO_FUNCTION.exec(message)?.[1] ?? (OF_UNDEFINED.test(message) ? BEFORE.exec(before)?.[1] : undefined);
  return name === undefined || name === 'this' || mayBeDeclared(name, js) ? undefined : name;
}

/** Reports whether the name appears in anything that looks like a declaration, a pattern or a parameter list. */
function mayBeDeclared(name: string, js: string): boolean {
  const quoted = name.replaceAll('$', '\\$');
  const declared = `\\b(?:let|const|var|class|function|async)\\b[\\s*]*${quoted}(?![\\w$])`;
  const listed = `[{(\\[,:]\\s*(?:\\.\\.\\.)?${quoted}\\s*(?:[,;)}\\]]|=(?!=))`;
  return new RegExp(`${declared}|${listed}|(?<![\\w$.])${quoted}\\s*=>`).test(js);
}
