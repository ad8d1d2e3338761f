import { lstatSync } from 'node:fs';
import { basename } from 'node:path';
import type { Submission } from '../formats/submission.ts';
import type { ExportName, NameScheme } from './platform.ts';
import { downloadOf, PLATFORMS } from './platforms.ts';

/*
 * An exported file's name starts with the platform's data about the student, and ends with the name that the student
 * gave the file. We trust only the platform's part, so each pattern matches as little of the name as possible. A
 * student could also choose a name that imitates another platform or another student. We therefore look for one
 * format that fits every name in the export.
 */

/** A platform's naming scheme. */
interface Format {
  readonly platform: string;
  readonly patterns: NameScheme;
}

const FORMATS: readonly Format[] = (['names', 'changedNames'] as const).flatMap((kind) =>
  PLATFORMS.flatMap(({ name, download }) =>
    (download?.[kind] ?? []).map((patterns) => ({ platform: name, patterns })),
  ),
);

/**
 * Parses the names in a folder and skips each name that no platform made. If the folder mixes exports of several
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
  const idReaders = new Map(
    [...Map.groupBy(parsed, ([, { platform }]) => platform)].map(([platform, own]) => [
      platform,
      downloadOf(platform).idReader?.(own.map(([, { id }]) => id)),
    ]),
  );
  return new Map(
    parsed.map(([name, one]) => [name, { ...one, id: idReaders.get(one.platform)?.(one.id) ?? one.id }]),
  );
}

/** Rewrites the time in a file name, which can't contain colons, so that `parseDateTime` can read it. */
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
  const id = known && downloadOf(known.platform).submissionIdIn?.(known);
  return known === undefined || id === undefined ? {} : { platformId: { platform: known.platform, id } };
}
