import { closeSync, openSync } from 'node:fs';

/** Opens a file or a folder for a `using` declaration. Node's own disposable handles are asynchronous. */
export function openForReading(path: string): { readonly fd: number } & Disposable {
  const fd = openSync(path, 'r');
  return { fd, [Symbol.dispose]: () => closeSync(fd) };
}
