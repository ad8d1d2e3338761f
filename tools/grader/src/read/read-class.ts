/* Reads everything that the settings and their lists say about single students. */
import { msg, type Text } from '@lockstep/sentences';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { resolve } from 'node:path';
import { readClassLists, type ClassLists } from './lists/class-lists.ts';
import { acceptancesIn, type Grading } from './grading.ts';
import { findLeavers, withoutSubmissions, type LeaversInput } from './lists/leavers.ts';
import { doubtsOnLists, type UsedList } from './lists/list-doubts.ts';
import { manualIdsIn } from '../settings/manual-items.ts';
import { readOverrides } from './lists/overrides.ts';
import type { ReadConfig } from '../settings/read-settings.ts';
import { findInRoster, type Roster } from './lists/roster.ts';

type Lists = Pick<Grading, 'roster' | 'overrides' | 'notes' | 'doubts'>;

/** Reads the class, without the students who have left and have no submission. Throws `GradingError`. */
export function readClass(
  input: LeaversInput & { readonly labs: readonly LabInfo[] },
): Lists & Required<Pick<Grading, 'accept' | 'leavers'>> {
  const { read, labs } = input;
  const today = readLists(read, labs, []);
  const accept = acceptancesIn(read.config, labs);
  const { extra = {} } = read.config.termLateDays ?? read.config.termLateHours ?? {};
  const named = [
    ...today.strangers,
    ...today.overrides.map(({ student }) => student),
    ...accept.flatMap(({ student }) => (student === undefined ? [] : withoutMark(student))),
    ...Object.keys(extra),
  ];
  const members = today.roster.filter(({ id }) => !today.strangers.includes(id));
  const { all, gone } = findLeavers(
    [...withoutSubmissions(named, input), ...today.unknownMembers],
    members,
    input,
  );
  const { roster, overrides, notes, doubts } = all.length === 0 ? today : readLists(read, labs, all);
  const isGone = (student: string): boolean => findInRoster(gone, [student]) !== undefined;
  return {
    roster: roster.filter(({ id }) => !gone.some((one) => one.id === id)),
    overrides: overrides.filter(({ student }) => !isGone(student)),
    accept: accept.filter(({ student }) => student === undefined || !isGone(withoutMark(student))),
    leavers: gone,
    notes: [...notes, ...noteOnGone(gone)],
    doubts,
  };
}

/** Under `accept`, a name may have a mark, as in `jdoe/3f9a1c`. */
function withoutMark(student: string): string {
  return student.replace(/\/[0-9a-f]+$/, '');
}

function noteOnGone(gone: Roster): Text[] {
  if (gone.length === 0) return [];
  const who = gone.map(({ id, name }) => (name === undefined ? id : `${name} (${id})`)).join(', ');
  return [msg`These students have left the class, so their lines have no effect: ${who}.`];
}

function readLists(read: ReadConfig, labs: readonly LabInfo[], leavers: Roster): Lists & ClassLists {
  const { config, folder, assignment } = read;
  const ids = labs.map(({ id }) => id);
  const ofClass = readClassLists(config, folder, assignment?.sharedLists, leavers);
  const lists: UsedList[] = [...ofClass.lists];
  // With `--lab`, one file serves all assignments of a term.
  const others = Object.keys(config.labs ?? {}).filter((id) => !ids.includes(id));
  const ofAccept = msg`"accept" would count for every lab that you grade with these settings. Move it under
      "labs: ${ids[0] ?? ''}".`;
  const doubts = (): Text[] => [
    ...(config.accept !== undefined && others.length > 0 ? [ofAccept] : []),
    ...ofClass.doubts,
    ...doubtsOnLists(read, lists),
  ];
  if (config.overrides === undefined) return { ...ofClass, overrides: [], doubts: doubts() };
  const counts = (target: string): boolean => !others.includes(target.toLowerCase().split('/')[0] ?? '');
  const file = resolve(folder, config.overrides);
  const overrides = readOverrides(file, config.encoding, {
    roster: ofClass.roster,
    id: config.roster?.columns?.id,
    items: manualIdsIn(config),
    check: (table, targets, columns = []) => {
      const isForOneAssignment = assignment === undefined ? targets.includes('total') : targets.length > 0;
      lists.push({ file, table, kind: 'overrides', columns, isForOneAssignment });
    },
  }).filter(({ target }) => counts(target));
  const totals = overrides.filter(({ target }) => others.length > 0 && target.toLowerCase() === 'total');
  const ofTotals = msg`${file}: an override of the total would count for every lab that you grade with these
      settings: ${totals.map(({ student }) => student).join(', ')}. Write the lab's id instead of "total".`;
  return { ...ofClass, overrides, doubts: [...doubts(), ...(totals.length > 0 ? [ofTotals] : [])] };
}
