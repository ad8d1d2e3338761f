import type { Sentence } from '@lockstep/simulator/suite';
import { say } from '../run/words.ts';
import { REASONS, refusalOf } from '../solution/refusals.ts';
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
/** Finds the names on a line that aren't a property, the operand of `typeof`, or part of a text. */
const FREE_NAME =
  /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`|(?:\btypeof\s+|(?<!globalThis|\.)\.)[\w$]+|([\w$]+)/g;
const OF_MISSING_VALUE = /\bundefined\b|is not (?:an object|a function|a constructor)$/;
/** Every engine words a call of a missing method like this. */
const NO_METHOD = new RegExp(`\\.(${NAME}) is not a function`);

/** Says why a name is missing. Unless the list refuses it, it's a typo or a forgotten import. */
export function describeMissing(name: string | undefined): Sentence | undefined {
  if (name === undefined) return undefined;
  return refusalOf(name) ?? say('undeclared name', { name });
}

/** If the error comes from calling a method of Node's timers on a number, returns that method's name in the list. */
export function missingTimerMethod(message: string): string | undefined {
  const name = `Timeout.prototype.${NO_METHOD.exec(message)?.[1]}`;
  return REASONS.has(name) ? name : undefined;
}

/**
 * Returns the undeclared name that caused the error, if any.
 *
 * @param js the bundled code that threw.
 * @param at the position of the error in that code.
 */
export function missingName(error: unknown, js: string, at: TextPosition | undefined): string | undefined {
  if (at === undefined || !Error.isError(error)) return undefined;
  const message: unknown = Object.getOwnPropertyDescriptor(error, 'message')?.value;
  if (typeof message !== 'string') return undefined;
  const line = js.split('\n')[at.line - 1] ?? '';
  if (message === "Right-hand side of 'instanceof' is not an object") {
    const isMissing = (one: string): boolean => !(one in globalThis) && !mayBeDeclared(one, js);
    return line.match(AFTER_INSTANCEOF)?.find(isMissing) ?? refusedOn(line, js);
  }
  const before = line.slice(0, at.column - 1);
  const name =
    NO_FUNCTION.exec(message)?.[1] ?? (OF_UNDEFINED.test(message) ? BEFORE.exec(before)?.[1] : undefined);
  if (name !== undefined) return name === 'this' || mayBeDeclared(name, js) ? undefined : name;
  return missingTimerMethod(message) ?? (OF_MISSING_VALUE.test(message) ? refusedOn(line, js) : undefined);
}

/** Finds a refused global on the line, as in `extends ReadableStream`, where the message doesn't name it. */
function refusedOn(line: string, js: string): string | undefined {
  return line
    .matchAll(FREE_NAME)
    .map(([, name = '']) => name)
    .find((name) => REASONS.has(name) && !mayBeDeclared(name, js));
}

/** Reports whether the name appears in anything that looks like a declaration, a pattern or a parameter list. */
function mayBeDeclared(name: string, js: string): boolean {
  const quoted = RegExp.escape(name);
  const declared = `\\b(?:let|const|var|class|function|async)\\b[\\s*]*${quoted}(?![\\w$])`;
  const listed = `[{(\\[,:]\\s*(?:\\.\\.\\.)?${quoted}\\s*(?:[,;)}\\]]|=(?!=))`;
  return new RegExp(`${declared}|${listed}|(?<![\\w$.])${quoted}\\s*=>`).test(js);
}
