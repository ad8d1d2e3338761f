import { msg } from '@lockstep/sentences';
import { isIgnored, Refusal, show } from './sources.ts';
import type { SourceCollector } from './sources.ts';

/** The kind of an entry in an archive. */
export type EntryKind = 'file' | 'folder' | 'link' | 'other';

/**
 * Returns the path of an entry that should be read, or `undefined` to skip it.
 *
 * @throws {@link Refusal} for an entry that could point outside the archive.
 */
export function admitEntry(
  raw: string,
  kind: EntryKind,
  size: number,
  collector: SourceCollector,
): string | undefined {
  // Some Windows tools write backslashes.
  const name = raw.replaceAll('\\', '/');
  const parts = name.split('/').filter((part) => part !== '' && part !== '.');
  if (name.startsWith('/') || /^[A-Za-z]:/.test(name) || parts.includes('..') || name.includes('\0')) {
    throw new Refusal(
      'refused-file',
      msg`${show(raw)} points outside the archive; create the archive from a plain folder.`,
    );
  }
  const hidden = parts.findIndex(isIgnored);
  if (hidden >= 0) return void collector.skip(parts.slice(0, hidden + 1).join('/'));
  const path = parts.join('/');
  collector.checkLength(path);
  collector.countEntry(path);
  if (kind === 'link') {
    if (!collector.refusesLink(path)) {
      collector.leaveLink(path);
      return undefined;
    }
    throw new Refusal('refused-file', msg`${show(path)} is a link; hand in the file itself.`);
  }
  if (kind === 'other') {
    throw new Refusal('refused-file', msg`${show(path)} is not a regular file; remove it.`);
  }
  collector.checkDepth(path, parts.length - 1);
  if (kind !== 'file') return undefined;
  return collector.wants(path) || collector.ignore(path, size) ? path : undefined;
}
