/* Decides which labs and whose code a command means. Each command asks once, and then loads what it got. */
import { msg } from '@lockstep/sentences';
import { isGoWorkFolder } from '@lockstep/runs';
import { ARCHIVE_NAME } from '@lockstep/test-harness/load';
import { hasReference, PACKAGE_LABS, type CoursePackage, type LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { commandName, labOfAssignment } from '../labs/assignments.ts';
import { findLabOrAssignment, type TestChoice } from '../labs/choose.ts';
import { UsageError } from '../terminal/exit.ts';
import { findStartedLabs, labWithPart } from './started-labs.ts';
import type { ImplementationOptions } from './load.ts';
import { findOwnWork, ownWork, placeAmong, withModule, enclosingSolution } from './own-work.ts';

type Named = Pick<ImplementationOptions, 'impl' | 'patch' | 'reference'>;

/** A lab, and the command's options for it. They have `impl`, unless the code is ours. */
export interface ChosenCode<Options> {
  readonly lab: LabInfo;
  readonly options: Options & Named & { readonly within?: CoursePackage; readonly part?: string };
  /** Set if the lab was found by looking for work that has been begun. */
  readonly isFound?: true;
}

/** What a command does if the user leaves something out. */
export interface Defaults {
  /**
   * - `around`: the solution around the current folder, or else our reference.
   * - `own`: the student's work, wherever the grader would find it.
   * - `ours`: our reference.
   *
   * A students' edition has no sources of references, so it always looks for the student's work.
   */
  readonly code?: 'around' | 'own' | 'ours';
  /** Of the labs that have been begun, takes those with one of these tests. */
  readonly tests?: TestChoice;
}

/**
 * Finds the labs and their code. Throws a {@link UsageError} if the user has to say more.
 *
 * @param names a list if the command takes several labs. Without a name, the folder decides.
 */
export async function chooseCode<Options extends object>(
  labs: readonly LabInfo[],
  names: readonly string[] | string | undefined,
  options: Options & Named,
  { code = 'around', tests = {} }: Defaults = {},
): Promise<[ChosenCode<Options>, ...ChosenCode<Options>[]]> {
  const choose = (name: string, more: ChosenCode<object>['options'] = {}): ChosenCode<Options> => {
    const [lab, given] = [findLabOrAssignment(labs, name), { ...options, ...more }];
    const impl = (given.impl ?? given.patch ?? given.reference) === undefined && defaultFor(lab, code);
    return { lab, options: { ...given, ...(impl && { impl }) } };
  };
  // MIT's Makefile has the target `all`.
  const typed = [names ?? []].flat().filter((one, _, all) => one !== 'all' || all.length > 1);
  const [name, ...others] = await Promise.all(typed.map((one) => labOfTarget(labs, one, options.impl)));
  if (typeof names !== 'object') return [choose(name ?? (await onlyLab(labs, options.impl)))];
  if (name !== undefined && others.length === 0) {
    const part = name === typed[0] ? undefined : (tests.part ?? partOfTarget(typed[0]));
    if (part !== undefined) return [choose(name, { part })];
    const within = commandName(findLabOrAssignment(labs, name)) === name ? undefined : PACKAGE_LABS.get(name);
    return [choose(name, within && { within })];
  }
  const { impl } = options;
  if (name !== undefined) {
    const named = [...new Set([name, ...others].map((one) => findLabOrAssignment(labs, one)))];
    if (new Set(named.map(({ id }) => id)).size < named.length)
      throw new UsageError('Name one assignment of a lab at a time, or only the lab to test them all.');
    return atLeastOne(
      named.map((lab) => choose(commandName(lab), impl === undefined ? {} : { impl: folderOf(lab, impl) })),
    );
  }
  const place = impl === undefined ? placeAmong(labs) : { impl };
  if (place?.lab !== undefined) return [choose(place.lab, place.within && { within: place.within })];
  const isOurs = (options.reference ?? options.patch) !== undefined;
  const begun = place === undefined || isOurs ? [] : [...(await findStartedLabs(labs, place.impl, tests))];
  return atLeastOne(begun.map(([id, folder]) => ({ ...choose(id, { impl: folder }), isFound: true })));
}

function partOfTarget(name = ''): string | undefined {
  return /^lab(\d[a-d]?)$/i.exec(name)?.[1]?.toUpperCase();
}

/** Replaces a target such as that of `make lab3a` with its lab. Any other name stays. */
async function labOfTarget(
  labs: readonly LabInfo[],
  name: string,
  impl: string | undefined,
): Promise<string> {
  const part = partOfTarget(name);
  if (part === undefined || labs.some(({ id }) => id === name) || labOfAssignment(labs, name)) return name;
  if (labs.some(({ course }) => course?.assignments) && !isGoWorkFolder(withModule(impl ?? '.'))) return name;
  const folder = impl ?? placeAmong(labs)?.impl;
  const id = folder === undefined ? undefined : await labWithPart(labs, folder, part);
  if (id !== undefined) return id;
  throw new UsageError(
    msg`Can't tell which lab ${name} is, because MIT's numbers differ by year. Name the lab, such as raft.`,
  );
}

function atLeastOne<T>([first, ...others]: readonly T[]): [T, ...T[]] {
  if (first !== undefined) return [first, ...others];
  throw new UsageError(
    'Name a lab, such as raft. To test all labs in a folder or a Go repository, go there or pass --impl.',
  );
}

function defaultFor(lab: LabInfo, code: Defaults['code']): string | undefined {
  if (code === 'own') return ownWork(lab);
  if (!existsSync(lab.reference)) return hasReference(lab) ? findOwnWork(lab) : ownWork(lab);
  return code === 'around' ? enclosingSolution(lab) : undefined;
}

/** Returns the id of the only lab in `impl`, or around the current folder. */
export async function onlyLab(labs: readonly LabInfo[], impl?: string): Promise<string> {
  const place = impl === undefined ? placeAmong(labs) : { impl };
  if (place === undefined) throw new UsageError("Name a lab, such as raft, or go to your solution's folder.");
  const begun =
    place.lab === undefined ? [...(await findStartedLabs(labs, place.impl, {})).keys()] : [place.lab];
  if (begun.length > 1) throw new UsageError(msg`Name one of these labs: ${begun.join(', ')}.`);
  return begun[0] ?? '';
}

/** True if the lab's code seems to be in Go. */
export function isInGo(lab: LabInfo, impl: string): boolean {
  return !existsSync(join(impl, lab.entry)) && (ARCHIVE_NAME.test(impl) || isGoWorkFolder(withModule(impl)));
}

/** Finds one of several labs in a folder. A repository in Go has all labs in one module. */
function folderOf(lab: LabInfo, impl: string): string {
  const folder = isInGo(lab, impl) && !existsSync(join(impl, lab.id, lab.entry)) ? impl : join(impl, lab.id);
  if (existsSync(folder)) return folder;
  throw new UsageError(
    msg`With several labs, the --impl folder needs a subfolder for each, but ${folder} doesn't exist.`,
  );
}
