import { FileError, type FileStore } from '@lockstep/api';

/**
 * Returns a store that also tells `report` about each error that a retry is unlikely to cure. The contract lets a
 * worker retry for ever, because another machine's disk may work. Here, all workers share one disk.
 */
export function watchedStore(
  store: FileStore,
  inputs: ReadonlySet<string>,
  report: (reason: string) => void,
): FileStore {
  const watched = <T>(path: string, operation: Promise<T>): Promise<T> => {
    operation.catch((error: unknown) => {
      if (!(error instanceof FileError)) return;
      if (error.code === 'failed' || (error.code === 'not-found' && inputs.has(path))) report(error.message);
    });
    return operation;
  };
  return {
    blockBytes: store.blockBytes,
    size: (path) => watched(path, store.size(path)),
    list: (prefix) => watched(prefix, store.list(prefix)),
    read: (path, offset, length) => watched(path, store.read(path, offset, length)),
    append: (path, bytes) => watched(path, store.append(path, bytes)),
    rename: (from, to) => watched(from, store.rename(from, to)),
    remove: (path) => watched(path, store.remove(path)),
  };
}
