import { msg, type Text } from '@lockstep/sentences';
import { show } from '@lockstep/test-harness/load';
import { aboutUploads, hold, type Hold } from '../../formats/holds.ts';

/** What a stage tells the teacher about a student. */
export interface Remarks {
  readonly notes: readonly Text[];
  readonly holds: readonly Hold[];
}

/** Describes unreadable files next to work that is graded. JavaScript is the compiler's output, so it holds nothing. */
export function remarksOnIgnored(files: readonly string[]): Remarks {
  const textOf = (file: string): Text =>
    msg`${show(file)} was ignored: it isn't TypeScript, a zip or a tar archive.`;
  const isCompiled = (file: string): boolean => /\.[mc]?js$/i.test(file);
  return {
    notes: files.filter(isCompiled).map(textOf),
    holds: files
      .filter((file) => !isCompiled(file))
      .map((file) => aboutUploads(hold('unclear-files', textOf(file)), [file])),
  };
}
