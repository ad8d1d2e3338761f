/*
 * A starter comes with helpers, such as a class that wakes up loops. What they do inside is never the mistake, unless
 * the student has edited them. So we recognize them by their code, and not by their names.
 */
import { TraceHash } from './hash.ts';
import { LINES_PER_FILE, type SourceFile } from './source-lines.ts';

/** A translation changes the comments, and a formatter changes the rest of these. */
const LAYOUT = /\/\*[^]*?\*\/|\/\/.*|[\s'",;()]/g;

/** Identifies a file's code, whatever its comments and its formatting. */
export function fingerprintOf(text: string): string {
  const hash = new TraceHash();
  for (const character of text.replaceAll(LAYOUT, '')) hash.add(character.charCodeAt(0), 0, 0);
  return hash.hex;
}

/** Tells whether a line, given by its id, is in one of the starter's helper files. */
export type HelperTest = (line: number) => boolean;

/** Finds the helpers among a submission's files. See `TraceHints.helperFiles`. */
export function helperLines(
  files: readonly SourceFile[] = [],
  helpers: Readonly<Record<string, string>> = {},
): HelperTest {
  const fingerprints = Object.values(helpers);
  const isHelper = files.map(
    ({ text }) => fingerprints.length > 0 && fingerprints.includes(fingerprintOf(text)),
  );
  return (line) => isHelper[Math.floor(line / LINES_PER_FILE)] === true;
}
