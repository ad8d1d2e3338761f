/*
 * A job reads an input many times, and must see one version of it. While the job runs, the file's times reveal a
 * change. Between two runs they don't, because copying or restoring a file changes some times and preserves others.
 * So the output folder also records a digest of each input.
 */
import { msg, type Text } from '@lockstep/sentences';
import { statSync } from 'node:fs';
import { FileError, type FileStore } from '@lockstep/api';
import type { InputFile } from './job-spec.ts';

/** True if a file was written, replaced or removed since it was described. */
export function hasChanged({ path, bytes, mtimeMs, ctimeMs }: InputFile): boolean {
  const now = statSync(path, { throwIfNoEntry: false });
  return now?.size !== bytes || now.mtimeMs !== mtimeMs || now.ctimeMs !== ctimeMs;
}

/** Returns the reason why a job fails because of this input. */
export function describeChange({ name }: InputFile): Text {
  return msg`the input ${name} changed while the job ran`;
}

/**
 * Returns a store that never passes on data from a changed input. A check at the job's end isn't enough: the job could
 * be killed before it, and the next run would keep the outputs that it had committed.
 */
export function guardInputs(
  store: FileStore,
  inputs: readonly InputFile[],
  onChange: (reason: Text) => void,
): FileStore {
  const byName = new Map(inputs.map((input) => [input.name, input]));
  const check = (path: string): void => {
    const input = byName.get(path);
    if (input === undefined || !hasChanged(input)) return;
    onChange(describeChange(input));
    throw new FileError('failed', String(describeChange(input)));
  };
  return {
    blockBytes: store.blockBytes,
    size: (path) => store.size(path).finally(() => check(path)),
    read: (path, offset, length) => store.read(path, offset, length).finally(() => check(path)),
    list: (prefix) => store.list(prefix),
    append: (path, bytes) => store.append(path, bytes),
    rename: (from, to) => store.rename(from, to),
    remove: (path) => store.remove(path),
  };
}
