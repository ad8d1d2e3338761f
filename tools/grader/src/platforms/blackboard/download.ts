import type { PlatformDownload } from '../platform.ts';

/** Blackboard exports each attempt, with its time and the assignment's title. */
export const download: PlatformDownload = {
  names: [
    // `Lab 2_jdoe_attempt_2026-10-01-22-11-12_raft.zip`: assignment, username or group, time, file name. Blackboard
    // translates "attempt".
    [/^(?<id>.+?_.+?)_[\p{L}\p{M} ]+_(?<attempt>\d{4}(?:-\d\d){5})(?:(?<receipt>\.txt)|_(?<file>.+))$/su],
  ],
  idReader(all) {
    const title = assignmentIn(all);
    return (id) => id.slice(title.length || id.lastIndexOf('_') + 1);
  },
  titlesIn: (exportName) => exportName.split('_').map((_, i, parts) => parts.slice(0, i + 1).join('')),
};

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
