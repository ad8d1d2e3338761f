import { checkOutput, hasMark } from '@lockstep/files';

/** The header of a history's picture. */
const PICTURE =
  /^<!doctype html>[^]*<span class="badge \w+">\w+<\/span>\s*<h1>.*<\/h1><span class="dim">model /;

/** Throws unless the picture of `history` may be written to `html`. */
export function checkPictureFile(html: string, history: string, force: boolean | undefined): void {
  const inputs = [history === '-' ? '/dev/stdin' : history];
  checkOutput(html, { inputs, isOurs: (path) => hasMark(path, PICTURE), force });
}
