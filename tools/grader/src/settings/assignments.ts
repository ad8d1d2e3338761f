/* Turns each assignment of a term into the settings that a file for it alone would have. */
import { msg } from '@lockstep/sentences';
import { resolve } from 'node:path';
import { latePolicy } from '../time/late.ts';
import { GradingError } from '../formats/grading-error.ts';
import { atSetting, type SettingLocator } from './places.ts';
import type { ReadConfig } from './read-settings.ts';
import type { AssignmentConfig, GradingConfig, GradingFile, LabConfig } from '../formats/schema.ts';

/** One assignment of a term. */
export interface Assignment {
  readonly name: string;
  readonly lab: string;
  readonly dueMs: number;
  readonly isReleased: boolean;
  /** The absolute path of the folder for its results. */
  readonly results: string;
  /** How many of its class lists, from the first on, belong to the whole term. */
  readonly sharedLists: number;
  /** The absolute paths of the lists that it names itself. */
  readonly ownLists?: readonly string[];
  readonly config: GradingConfig;
}

/** The settings that each assignment has for itself. */
const NOT_SHARED = [
  'labs',
  'overrides',
  'accept',
  'late.due',
  'termLateDays.results',
  'termLateHours.results',
];

/** Lists a file's assignments in the order of their due dates. Throws {@link GradingError}. */
export function assignmentsOf(file: GradingFile, folder: string, locate: SettingLocator): Assignment[] {
  for (const path of NOT_SHARED.map((key) => key.split('.')))
    if (path.reduce<unknown>((all, key) => Reflect.get(Object(all), key), file) !== undefined)
      throw new GradingError(
        locate(path, msg`Move the settings of "${path.join('.')}" into the assignments that they are for.`),
      );
  const all: Assignment[] = [];
  for (const [name, own] of Object.entries(file.assignments ?? {}))
    atSetting(locate, ['assignments', name], () => {
      if (!/^[a-z\d][\w-]*$/i.test(name))
        throw new GradingError(`Students type an assignment's name, so use only a-z, digits, "-" and "_".`);
      const config = configOf(file, own);
      const results = resolve(folder, own.results ?? `results/${name}`);
      const twin = findAssignment(all, name) ?? all.find((one) => one.results === results);
      if (twin)
        throw new GradingError(msg`${twin.name} already has this name or this folder for its results.`);
      const { dueMs = 0 } = latePolicy(config.late) ?? {};
      const sharedLists = [file.roster?.file ?? []].flat().length;
      const lists = [own.roster?.file ?? [], own.roster?.groups ?? [], own.overrides ?? []].flat();
      const ownLists = lists.map((list) => resolve(folder, list));
      const { lab, released: isReleased = true } = own;
      all.push({ name, lab, dueMs, isReleased, results, sharedLists, ownLists, config });
    });
  return all.sort((a, b) => a.dueMs - b.dueMs);
}

function configOf(term: GradingFile, own: AssignmentConfig): GradingConfig {
  const { assignments: _, ...shared } = term;
  const { lab, due, late, roster, overrides, released: __, results: ___, parts = [], points, ...rest } = own;
  if (typeof points === 'number' && own.weight !== undefined)
    throw new GradingError('"points" and "weight" mean the same here. Keep one.', ['points', 'weight']);
  const { tests = [] } = own;
  const wholeParts = (Array.isArray(parts) ? parts : Object.keys(parts))
    .map((part) => `${lab}/${part}/`)
    .flatMap((prefix) => (tests.some((test) => test.startsWith(prefix)) ? [] : `${prefix}*`));
  const settings: LabConfig = {
    ...rest,
    ...(own.parts && { tests: [...wholeParts, ...tests] }),
    ...(!Array.isArray(parts) && { parts }),
    ...(typeof points === 'number' ? { weight: points } : points && { points }),
  };
  const { penaltyPerDay: _daily, penaltyPerHour: _hourly, ...withoutRate } = shared.late ?? {};
  const hasOwnRate = (late?.penaltyPerDay ?? late?.penaltyPerHour) !== undefined;
  const file = [shared.roster?.file ?? [], roster?.file ?? []].flat();
  return {
    ...shared,
    labs: { [lab]: settings },
    late: { ...(hasOwnRate ? withoutRate : shared.late), ...late, due },
    ...(roster && { roster: { ...shared.roster, ...roster, file } }),
    ...(overrides !== undefined && { overrides }),
  };
}

/** Finds an assignment by its name, in any letter case. */
export function findAssignment(all: readonly Assignment[], name: string): Assignment | undefined {
  return all.find((one) => one.name.toLowerCase() === name.toLowerCase());
}

/** Narrows a term's settings to one of its assignments. */
export function forAssignment(read: ReadConfig, assignment: Assignment): ReadConfig {
  return { ...read, config: assignment.config, assignment };
}
