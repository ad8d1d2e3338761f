import type { Sentence } from '@lockstep/sentences';
import { ViolationError } from '../suite/verdict.ts';
import { say } from '../suite/words.ts';

/** Creates the violation for an export or object that doesn't match the contract. */
export function refused(what: string | Sentence): ViolationError {
  const phrase = typeof what === 'string' ? {} : { phrase: what };
  return new ViolationError({ kind: 'crash', property: 'contract', message: String(what), ...phrase });
}

/** The entry file is for another lab, or for another version of the contract. */
export function anotherContract(entry: string, contract: string): ViolationError {
  return refused(say('contract/another', { entry, contract }));
}

/** The entry file's default export lacks a function. */
export function missingFunctionError(entry: string, name: string): ViolationError {
  return refused(say('contract/no such function', { entry, name }));
}

/** The entry file exports a different `contract`. */
export function wrongContractError(entry: string, given: unknown, contract: string): ViolationError {
  const text = typeof given === 'string' ? `"${given.slice(0, 40)}"` : `a ${typeof given}`;
  return refused(say('contract/for another', { entry, given: text, contract }));
}

/** The entry file's default export isn't a function. */
export function notAFunction(entry: string, given: unknown): ViolationError {
  const kind = given === null ? 'null' : typeof given === 'object' ? 'an object' : `a ${typeof given}`;
  return refused(say('contract/no function', { entry, given: kind }));
}
