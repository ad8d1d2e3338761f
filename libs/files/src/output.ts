import { MessageError, msg } from '@lockstep/sentences';
import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { isInside, isSameFile, isStream, reach } from './place.ts';
import { isTemporaryName } from './temporary.ts';

/** What a command may replace at a path that the user has named. */
export interface OutputRules {
  /** The files and folders that the command reads. Nothing forces their replacement. */
  readonly inputs?: readonly (string | undefined)[];
  /** Recognizes the command's earlier output by its contents or by a record. If this throws, the answer is no. */
  readonly isOurs: (path: string) => boolean;
  /** The user has passed `--force`. */
  readonly force?: boolean | undefined;
}

/** Writing an output would destroy something. The message is a sentence for the user. */
export class RefusedOutput extends MessageError {
  override readonly name = 'RefusedOutput';
}

/** Throws {@link RefusedOutput} unless a file may be written at `path`. Call this before any slow work. */
export function checkOutput(path: string, rules: OutputRules): void {
  for (const target of readingsOf(path)) checkFile(path, target, rules);
}

/** Like {@link checkOutput}, for a folder in which the command replaces or deletes files. */
export function checkOutputFolder(path: string, rules: OutputRules): void {
  for (const target of readingsOf(path)) checkFolder(path, target, rules);
}

/** `resolve` drops `link/..`, but the system follows the link first. A command may use either. */
function readingsOf(path: string): string[] {
  return path.includes('..') ? [path, resolve(path)] : [path];
}

function checkFile(path: string, target: string, rules: OutputRules): void {
  const stats = reach(target);
  if (stats === undefined) return;
  if (stats.isDirectory()) throw new RefusedOutput(msg`${path} is a folder. Name a file for the output.`);
  const inputs = inputsOf(rules);
  // One terminal can be both the input and the output.
  if (stats.isFile() && inputs.some((input) => isSameFile(input, target))) throw ownInput(path);
  const isEmpty = stats.isFile() && stats.size === 0n;
  if (isEmpty || isStream(target) || (stats.isFile() && isOurs(target, rules))) return;
  const folder = inputs.find((input) => isInside(target, input));
  if (folder !== undefined)
    throw new RefusedOutput(msg`${path} is part of the input ${folder}. Choose another path for the output.`);
  if (rules.force !== true) throw foreign(path);
}

function checkFolder(path: string, target: string, rules: OutputRules): void {
  const stats = reach(target);
  if (stats === undefined) return;
  if (!stats.isDirectory()) throw new RefusedOutput(msg`${path} is a file. Name a folder for the output.`);
  const inputs = inputsOf(rules);
  if (inputs.some((input) => isSameFile(input, target))) throw ownInput(path);
  const held = inputs.find((input) => isInside(input, target));
  if (held !== undefined)
    throw new RefusedOutput(msg`${path} contains the input ${held}. Choose another path for the output.`);
  if (rules.force === true || readdirSync(target).every(isTemporaryName) || isOurs(target, rules)) return;
  throw foreign(path);
}

function inputsOf({ inputs = [] }: OutputRules): string[] {
  return inputs.filter((input) => input !== undefined).flatMap(readingsOf);
}

function isOurs(path: string, rules: OutputRules): boolean {
  try {
    return rules.isOurs(path);
  } catch {
    return false;
  }
}

function ownInput(path: string): RefusedOutput {
  return new RefusedOutput(msg`${path} is an input of this command. Choose another path for the output.`);
}

function foreign(path: string): RefusedOutput {
  return new RefusedOutput(
    msg`${path} exists, and isn't an earlier output of this command. Choose another path, or write over it
        with --force.`,
  );
}
