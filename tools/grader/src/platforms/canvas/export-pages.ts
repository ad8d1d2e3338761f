import { gzipSync, strToU8, zipSync } from 'fflate/browser';
import type { SubmissionResult } from '../../formats/results.ts';
import { readExportNames } from '../export-names.ts';

/*
 * "Re-Upload Submissions" in Canvas finds a submission by the two numbers in a file's name. Canvas then renames our
 * file to the name of the student's upload. So the feedback must have the same file type as that upload.
 */

/** The earliest time that a zip can store. A fixed time keeps the bytes reproducible. */
export const EPOCH = new Date(1980, 0, 1);

/** The name of the page inside an archive or folder. */
export const PAGE = 'report.html';

/** A student's results, as HTML and as plain text. */
export interface Feedback {
  readonly html: string;
  readonly lines: readonly string[];
}

/** Returns the name of the student's upload in a Canvas export. If it's a folder, the teacher has unpacked a zip. */
export function canvasUpload({ exportName = '' }: SubmissionResult): string | undefined {
  const name = exportName.replace(/(\.zip)?\/$/i, '.zip');
  return readExportNames([name]).get(name)?.platform === 'Canvas' && !name.includes('_assignsubmission_')
    ? name
    : undefined;
}

/**
 * Packs the feedback in the format that this file name implies. Returns `undefined` if we can't write that format.
 */
export function feedbackAs(name: string, { html, lines }: Feedback): Uint8Array | undefined {
  const page = strToU8(html);
  if (/\.zip$/i.test(name)) return zipSync({ [PAGE]: page }, { mtime: EPOCH });
  if (/\.(tgz|gz)$/i.test(name)) return gzipSync(tarOf(page), { mtime: 0 });
  if (/\.tar$/i.test(name)) return tarOf(page);
  if (/\.html?$/i.test(name)) return page;
  if (/\.json$/i.test(name)) return strToU8(`${JSON.stringify(lines, null, 2)}\n`);
  if (/\.(txt|md)$/i.test(name)) return strToU8(`${lines.join('\n')}\n`);
  if (!/\.(?:[mc]?[tj]sx?|go|mod)$/i.test(name)) return undefined;
  return strToU8(lines.map((line) => `${`// ${line}`.trimEnd()}\n`).join(''));
}

const BLOCK = 512;

/** A ustar archive that holds just the page. */
function tarOf(page: Uint8Array): Uint8Array {
  // A header block, the padded page, and two empty blocks that mark the end.
  const tar = new Uint8Array((Math.ceil(page.length / BLOCK) + 3) * BLOCK);
  const octal = (value: number, digits: number): string => `${value.toString(8).padStart(digits, '0')}\0`;
  const [mode, owner, size, time] = [octal(0o644, 7), octal(0, 7), octal(page.length, 11), octal(0, 11)];
  const [blankChecksum, regularFile] = [' '.repeat(8), '0'];
  tar.set(strToU8(PAGE));
  tar.set(strToU8([mode, owner, owner, size, time, blankChecksum, regularFile].join('')), 100);
  tar.set(strToU8(['ustar', '00'].join('\0')), 257);
  const checksum = tar.subarray(0, BLOCK).reduce((all, byte) => all + byte, 0);
  tar.set(strToU8(octal(checksum, 6)), 148);
  tar.set(page, BLOCK);
  return tar;
}
