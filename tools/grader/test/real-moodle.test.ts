/* The worksheets have the form that Moodle 5.1 wrote in a trial. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readClassLists } from '../src/read/lists/class-lists.ts';
import type { Roster } from '../src/read/lists/roster.ts';

const NAMES = ['Ada Ontime', '伟 王', "Siobhán O'Néill"];

/** Each row has its cell for one more column, and its submission time. */
function worksheet(column: string, rows: readonly (readonly [cell: string, handedIn: string])[]): string {
  const header =
    `Identifier,"Full name","Email address",Status,"${column}",Grade,"Maximum grade","Grade can be changed",` +
    '"Last modified (submission)","Last modified (grade)","Feedback comments"';
  const lines = rows.map(
    ([cell, handedIn], i) =>
      `"Participant ${i + 1}","${NAMES[i]}",s${i}@example.invalid,"Submitted for grading -  - ","${cell}",,` +
      `100.00,Yes,"${handedIn}",-,`,
  );
  return [header, ...lines].join('\n');
}

function rosterOf(today: string, groups?: string): Roster {
  const folder = mkdtempSync(join(tmpdir(), 'moodle-'));
  writeFileSync(join(folder, 'today.csv'), today);
  writeFileSync(join(folder, 'groups.csv'), groups ?? '');
  const roster = { file: 'today.csv', ...(groups && { groups: 'groups.csv' }) };
  return readClassLists({ version: 'lockstep-grading/1', roster }, folder).roster;
}

test('a former worksheet as the list of groups keeps its time only for a student who has moved', () => {
  const [early, late] = ['Wednesday, 30 December 2026, 10:00 AM', 'Friday, 1 January 2027, 10:00 AM'];
  const former = ['A', 'B', 'A'].map((group) => [group, early] as const);
  const today = [
    ['A', early],
    ['B', late],
    ['B', late],
  ] as const;
  const roster = rosterOf(worksheet('Group', today), worksheet('Group', former));
  expect(roster.map(({ group, handedIn }) => [group, handedIn])).toEqual([
    ['A', early],
    ['B', late],
    ['A', early],
  ]);
});
