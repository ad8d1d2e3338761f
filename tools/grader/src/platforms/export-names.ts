import { lstatSync } from 'node:fs';
import { basename } from 'node:path';
import type { PlatformName, Submission } from '../formats/submission.ts';

/*
 * An exported file's name starts with the platform's data about the student, and ends with the name that the student
 * gave the file. We trust only the platform's part, so each pattern matches as little of the name as possible. A
 * student could also choose a name that imitates another platform or another student. We therefore look for one
 * format that fits every name in the export.
 */

/** The parts of an exported file or folder name. */
export interface ExportName {
  readonly platform: PlatformName;
  /** The platform's id for the student or group. A group without an id uses its name. */
  readonly id: string;
  /** The student's or group's name, as the platform spells it. */
  readonly person?: string;
  /** Canvas's id for the file. */
  readonly upload?: string;
  /** The platform marked it as late. */
  readonly isLate?: true;
  /** The student's file name. Absent if the item is the student's whole folder. */
  readonly file?: string;
  /** Set if the student typed in text or a link instead of uploading a file. */
  readonly typed?: 'text' | 'link';
  /** The time of the attempt that the item belongs to, in the course's zone. Each attempt is exported separately. */
  readonly attempt?: string;
  /** True for the text file that Blackboard adds to each attempt. */
  readonly isReceipt?: true;
}

/** A platform's naming scheme. The first matching pattern wins. */
interface Format {
  readonly platform: PlatformName;
  readonly patterns: readonly RegExp[];
}

/** The order matters: formats that a student can't imitate with a file name come first. */
const FORMATS: readonly Format[] = [
  {
    // `12345-678 - Jane Doe - Oct 1, 2026 1011 PM`, a folder, or the same followed by ` - raft.ts`. The numbers are
    // Brightspace's internal ids of the student and the assignment. Each site chooses how it writes names and dates.
    platform: 'Brightspace',
    patterns: [
      new RegExp(
        String.raw`^(?<id>\d+-\d+) - (?<person>.+?) ?- ` +
          String.raw`(?<attempt>(?:[^-]*\d{4}|\d{4}-\d\d-\d\d),? \d{1,2}[:_.]?\d\d(?:\s?[ap]\.?m\.?)?)` +
          String.raw`(?: - (?<file>.+)|\.zip)?$`,
        'is',
      ),
    ],
  },
  {
    // `Jane Doe_12345_assignsubmission_file_raft.zip`, or a folder whose name ends in `file` or `file_`. Moodle
    // replaces underscores in a person's name with spaces. The default group has no id.
    platform: 'Moodle',
    patterns: [
      /^(?<person>[^_]*)(?:_(?<id>\d+))?_assignsubmission_(?:(?<text>onlinetext)|[a-z0-9]+)(?:_(?<file>.*))?$/s,
    ],
  },
  {
    // `Lab 2_jdoe_attempt_2026-10-01-22-11-12_raft.zip`: assignment, username or group, time, file name. Blackboard
    // translates "attempt".
    platform: 'Blackboard',
    patterns: [
      /^(?<id>.+?_.+?)_[\p{L}\p{M} ]+_(?<attempt>\d{4}(?:-\d\d){5})(?:(?<receipt>\.txt)|_(?<file>.+))$/su,
    ],
  },
  {
    // `LATE_anon_aB3xY_67890_raft.zip`, from an anonymous assignment.
    platform: 'Canvas',
    patterns: [
      /^(?:(?<late>LATE)_)?anon_(?<id>[A-Za-z0-9]+)_\d+_(?<file>.+)$/s,
      /^(?:(?<late>LATE)_)?anon_(?<id>[A-Za-z0-9]+)_(?<file>(?:(?<text>text)|(?<link>link))\.html)$/s,
    ],
  },
  {
    // `doejane_LATE_12345_67890_raft.zip`: name, late mark, student id, file id, file name. A name without letters
    // becomes empty. Typed text has no file id.
    platform: 'Canvas',
    patterns: [
      /^(?<person>.*?)_(?:(?<late>LATE)_)?(?<id>\d+)_(?<upload>\d+)_(?<file>.+)$/s,
      /^(?<person>.*?)_(?:(?<late>LATE)_)?(?<id>\d+)_(?<file>(?:(?<text>text)|(?<link>link))\.html)$/s,
    ],
  },
  {
    // A folder such as `submission_12345`. Its students are listed in `submission_metadata.yml`.
    platform: 'Gradescope',
    patterns: [/^submission_(?<id>\d+)$/],
  },
  {
    // Some unzip programs replace the spaces in Moodle's names with underscores.
    platform: 'Moodle',
    patterns: [
      /^(?<person>.*?)_(?<id>\d+)_assignsubmission_(?:(?<text>onlinetext)|[a-z0-9]+)(?:_(?<file>.*))?$/s,
    ],
  },
];

/**
 * Parses the names in a folder and skips those that no platform made. If the folder mixes exports of several
 * platforms, each name is parsed on its own.
 */
export function readExportNames(names: readonly string[]): ReadonlyMap<string, ExportName> {
  const exported = names.filter((name) => FORMATS.some((format) => read(name, format) !== undefined));
  const whole = FORMATS.filter((format) => exported.every((name) => read(name, format) !== undefined));
  const [only] = whole;
  const formats = only === undefined ? FORMATS : [only];
  const parsed = exported.flatMap((name) => {
    const [first] = formats.flatMap((format) => read(name, format) ?? []);
    return first === undefined ? [] : [[name, first] as const];
  });
  const title = assignmentIn(parsed.flatMap(([, { platform, id }]) => (platform === 'Blackboard' ? id : [])));
  return new Map(
    parsed.map(([name, one]) => {
      if (one.platform !== 'Blackboard') return [name, one];
      return [name, { ...one, id: one.id.slice(title.length || one.id.lastIndexOf('_') + 1) }];
    }),
  );
}

/**
 * Blackboard joins the assignment's title and the username with an underscore, and both may contain more of them. The
 * title is the part that all names share.
 */
function assignmentIn(names: readonly string[]): string {
  let title = names[0] ?? '';
  do title = title.slice(0, title.slice(0, -1).lastIndexOf('_') + 1);
  while (!names.every((name) => name.startsWith(title)));
  return title;
}

/** Rewrites the time in a file name, which can't contain colons, so that `parseMoment` can read it. */
function timeOf(attempt: string): string {
  return attempt
    .replace(/^(\d{4}-\d\d-\d\d)-(\d\d)-(\d\d)-(\d\d)$/, '$1 $2:$3:$4')
    .replace(/ (\d{1,2})[_.]?(\d\d(?:\s?[ap]\.?m\.?)?)$/i, ' $1:$2');
}

function read(name: string, { platform, patterns }: Format): ExportName | undefined {
  const groups = patterns.map((pattern) => pattern.exec(name)?.groups).find((found) => found !== undefined);
  const { person = '', late, id = person, file = '', text, link, attempt, receipt, upload } = groups ?? {};
  if (id === '') return undefined;
  const typed = text !== undefined ? 'text' : link !== undefined ? 'link' : undefined;
  return {
    platform,
    id,
    ...(person === '' ? {} : { person }),
    ...(upload === undefined ? {} : { upload }),
    ...(late === undefined ? {} : { isLate: true }),
    ...(file === '' ? {} : { file }),
    ...(typed === undefined ? {} : { typed }),
    ...(attempt === undefined ? {} : { attempt: timeOf(attempt) }),
    ...(receipt === undefined ? {} : { isReceipt: true }),
  };
}

/** Returns the platform's name for a file or folder. A folder's name ends with `/`. */
export function exportNameOf(path: string): string {
  const isFolder = lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
  return `${basename(path)}${isFolder ? '/' : ''}`;
}

/** Returns the id in an exported name, if the platform's list has it too. */
export function platformIdOf(known: ExportName | undefined): Pick<Submission, 'platformId'> {
  if (known?.upload !== undefined) return { platformId: { platform: 'Canvas', id: known.upload } };
  if (known?.platform !== 'Moodle' && known?.platform !== 'Gradescope') return {};
  return { platformId: { platform: known.platform, id: known.id } };
}
