import { FileError, type FileStore } from '@lockstep/api';

/**
 * Returns a store that also tells `report` about each error that a retry is unlikely to cure. The contract lets a
 * worker retry for ever, because another machine's disk may work. Here, all workers share one disk.
 */
export function watchedStore(store: FileStore, report: (reason: string) => void): FileStore {
  const watched = <T>(operation: Promise<T>): Promise<T> => {
    operation.catch((error: unknown) => {
      if (error instanceof FileError && error.code === 'failed') report(error.message);
    });
    return operation;
  };
  return {
    blockBytes: store.blockBytes,
    size: (path) => watched(store.size(path)),
    list: (prefix) => watched(store.list(prefix)),
    read: (path, offset, length) => watched(store.read(path, offset, length)),
    append: (path, bytes) => watched(store.append(path, bytes)),
    rename: (from, to) => watched(store.rename(from, to)),
    remove: (path) => watched(store.remove(path)),
  };
}
