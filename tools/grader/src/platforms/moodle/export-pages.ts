/*
 * Moodle finds the owner of a feedback file by the number in its name, and silently ignores a file without one. In an
 * assignment for groups, it reads that number as a group's.
 */
import { readExportNames } from '../export-names.ts';
import { participantNumber } from './worksheet.ts';
import type { Results, SubmissionResult } from '../../formats/results.ts';
import type { ExportName } from '../platform.ts';

/** True if the class was downloaded from Moodle. */
export function isFromMoodle({ submissions }: Results): boolean {
  return submissions.some((row) => uploadOf(row) !== undefined);
}

/** Returns a name under which Moodle gives a file only to this row's students, if there is one. */
export function moodleNameOf(row: SubmissionResult, { submissions }: Results): string | undefined {
  // The default group's upload has no number.
  if (row.exportName !== undefined) return /^\d+$/.test(uploadOf(row)?.id ?? '') ? row.exportName : undefined;
  const uploaded = submissions.filter((one) => uploadOf(one) !== undefined);
  const kindOf = (one: SubmissionResult): string => idOf(one).replace(/\d+$/, '');
  const areParticipants = uploaded.every(
    (one) => participantNumber(idOf(one)) === uploadOf(one)?.id && kindOf(one) === kindOf(row),
  );
  const number = participantNumber(idOf(row));
  if (!areParticipants || number === undefined) return undefined;
  // Moodle splits the name at underscores, and ignores what precedes the number.
  const person = (row.students?.[0]?.name ?? row.name).replace(/[^\p{L}\p{M}\p{N}]+/gu, ' ').trim();
  return `${person}_${number}_assignsubmission_file/`;
}

function uploadOf({ exportName = '' }: SubmissionResult): ExportName | undefined {
  const name = exportName.replace(/\/$/, '');
  const upload = readExportNames([name]).get(name);
  return upload?.platform === 'Moodle' ? upload : undefined;
}

/** The id of a row's only student, or an empty string. */
function idOf({ students: [only, ...others] = [] }: SubmissionResult): string {
  return others.length === 0 ? (only?.id ?? '') : '';
}
