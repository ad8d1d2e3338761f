import { msg, type Text } from '@lockstep/sentences';
import { readStart } from '@lockstep/files';
import { UNREADABLE_WORK } from '@lockstep/runs';
import { decodeLossy } from '@lockstep/test-harness/decode';
import { ARCHIVE_NAME, isIgnored } from '@lockstep/test-harness/load';
import { isOtherSource } from '@lockstep/test-harness/runner';
import { readdirSync, type Dirent } from 'node:fs';
import { join } from 'node:path';
import { contentOf } from './file-digests.ts';
import { parseDateTime } from '../../time/date-times.ts';
import { exportNameOf } from '../../platforms/export-names.ts';
import type { Person } from '../../formats/submission.ts';
import type { ExportName } from '../../platforms/platform.ts';

/*
 * Blackboard and Brightspace export every attempt of a student. The last attempt that contains code counts. Students
 * often upload a forgotten or corrected file by itself, so single files from earlier attempts count too, unless a later
 * attempt has a file of the same name. A package in another language needs the rest of its repository, so such files
 * also correct the last archive before them.
 */

/** An exported file or folder. */
export interface Upload {
  readonly item: Dirent;
  readonly path: string;
  readonly known: ExportName;
}

/** What counts of one student's attempts. */
export interface ChosenAttempt {
  readonly uploads: readonly Upload[];
  /** The archive or folder that the uploads correct. */
  readonly earlier?: Upload;
  /** The time of the last attempt that counts, in the course's zone. */
  readonly handedIn?: string;
  readonly exportName: string;
  /** The student, according to Blackboard's receipt. */
  readonly person?: Person;
  /** The uploads of the attempts before the chosen one, if any of them has code. */
  readonly before?: readonly Upload[];
  readonly notes: readonly Text[];
}

/** Chooses among the uploads of one student. If the attempts can't be put in order, it returns all uploads. */
export function chooseAttempt(found: readonly Upload[]): ChosenAttempt {
  const all = withoutOriginals(found);
  const times = [...new Set(all.map(({ known }) => known.attempt ?? ''))];
  const msOf = (time: string): number => parseDateTime(time, 'Z') ?? NaN;
  const isOrdered = times.every((time) => !Number.isNaN(msOf(time)));
  const attempts = (isOrdered ? times.sort((a, b) => msOf(b) - msOf(a)) : [undefined]).map((time) => {
    const items = all.filter(({ known }) => time === undefined || known.attempt === time);
    const files = items.filter(({ known }) => known.isReceipt !== true);
    return { time, items, files, uploads: files.flatMap(opened) };
  });
  const withCode = attempts.filter(({ uploads }) => uploads.some(mayHoldCode));
  const last = withCode[0] ?? attempts.find(({ uploads }) => uploads.length > 0) ?? attempts[0];
  const { time, items = [], files = [], uploads: own = [] } = last ?? {};
  const { uploads, earlier } = withEarlier(
    own,
    withCode.slice(1).map((attempt) => attempt.uploads),
  );
  const receipt = readReceipt(items.find(({ known }) => known.isReceipt === true));
  const handedIn = receipt.handedIn ?? time;
  const isCombined = uploads.length > own.length || earlier !== undefined;
  const note = isCombined
    ? msg`There are ${times.length} attempts. The one from ${time ?? ''} was graded, with the other files of
          the earlier attempts.`
    : msg`There are ${times.length} attempts. The one from ${time ?? ''} was graded.`;
  return {
    uploads:
      uploads.length > 0 ? uploads : items.map((one) => ({ ...one, known: { ...one.known, typed: 'text' } })),
    ...(earlier && { earlier }),
    exportName: exportNameOf((files[0] ?? items[0])?.path ?? ''),
    ...(handedIn === undefined ? {} : { handedIn }),
    ...(receipt.person === undefined ? {} : { person: receipt.person }),
    ...(withCode.length > 1 && { before: withCode.slice(1).flatMap((attempt) => attempt.items) }),
    notes: attempts.length > 1 ? [note] : [],
  };
}

/** A teacher adds a student's id to a folder's name. The next download brings the same folder under its old name. */
function withoutOriginals(uploads: readonly Upload[]): Upload[] {
  const isRenamed = (copy: Upload, { item, path, known }: Upload): boolean =>
    copy.known.attempt === known.attempt &&
    copy.known.file === known.file &&
    copy.item.name.length > item.name.length &&
    contentOf(copy.path) === contentOf(path);
  return uploads.filter((one) => !uploads.some((other) => isRenamed(other, one)));
}

/** @param attempts the earlier attempts, the latest first. */
function withEarlier(
  own: readonly Upload[],
  attempts: readonly (readonly Upload[])[],
): Pick<ChosenAttempt, 'uploads' | 'earlier'> {
  const uploads = [...own];
  if (own.some((one) => isWhole(one) || UNREADABLE_WORK.test(one.item.name))) return { uploads };
  const isOther = own.some(isInOtherLanguage) && !own.some(isTypeScript);
  const isForeign = isOther ? isTypeScript : isInOtherLanguage;
  for (const attempt of attempts) {
    uploads.push(
      ...attempt.filter(
        (one) => !isWhole(one) && !isForeign(one) && !uploads.some((later) => isSame(one, later)),
      ),
    );
    const earlier = isOther ? attempt.find(isWhole) : undefined;
    if (earlier !== undefined) return { uploads, earlier };
  }
  return { uploads };
}

function isTypeScript({ item }: Upload): boolean {
  return /\.m?ts$/i.test(item.name);
}

function isInOtherLanguage({ item }: Upload): boolean {
  return isOtherSource(item.name.toLowerCase());
}

/** Brightspace puts each attempt into a folder. Returns its files, unless they are an unpacked project. */
function opened(upload: Upload): Upload[] {
  const { item, path, known } = upload;
  if (!item.isDirectory() || known.file !== undefined) return [upload];
  const items = readdirSync(path, { withFileTypes: true }).filter(({ name }) => !isIgnored(name));
  if (items.length === 0 || items.some((one) => one.isDirectory())) return [upload];
  return items.map((one) => ({ item: one, path: join(path, one.name), known: { ...known, file: one.name } }));
}

function isWhole({ item }: Upload): boolean {
  return item.isDirectory() || ARCHIVE_NAME.test(item.name);
}

/** Unreadable work counts too. Otherwise an earlier attempt would silently be graded in its place. */
function mayHoldCode(upload: Upload): boolean {
  return (
    isWhole(upload) ||
    isTypeScript(upload) ||
    isInOtherLanguage(upload) ||
    UNREADABLE_WORK.test(upload.item.name)
  );
}

function isSame({ known: one }: Upload, { known: other }: Upload): boolean {
  const [a, b] = [one, other].map(({ file = '' }) => file.toLowerCase().replace(/ ?\(\d+\)(?=\.\w+$)/, ''));
  return a === b;
}

/** Enough for the 2,000 characters that we look at, in any encoding. */
const RECEIPT_BYTES = 8192;

/**
 * Reads `Name: Jane Doe (jdoe)` and the time of submission from the top of a receipt. The labels depend on the site's
 * language. The student's own text comes after the first empty line. It may have any bytes, which must not stop the
 * grading of the class.
 */
function readReceipt(receipt: Upload | undefined): Pick<ChosenAttempt, 'person' | 'handedIn'> {
  if (receipt?.item.isFile() !== true) return {};
  const [top = ''] = decodeLossy(readStart(receipt.path, RECEIPT_BYTES))
    .slice(0, 2000)
    .split(/\r?\n\r?\n/);
  const [first = '', , time = ''] = top.split(/\r?\n/).map((line) => line.replace(/^[^:：]*[:：]\s*/, ''));
  const [, name, id] = /^(.+) \(([^()]+)\)$/.exec(first) ?? [];
  const isOwn = id !== undefined && receipt.item.name.replace(/[^_]+_[^_]+$/, '').endsWith(`_${id}_`);
  // An abbreviation such as CST stands for several zones.
  const local = time.replace(/( o'clock)?( (?![AP]M$|UTC$)[A-Z]{2,5})?$/, '');
  // The roster can supply a name that the receipt has garbled.
  const isReadable = name !== undefined && !name.includes('\ufffd');
  return {
    ...(isOwn && isReadable ? { person: { id, name } } : {}),
    ...(parseDateTime(local, 'Z') === undefined ? {} : { handedIn: local }),
  };
}
