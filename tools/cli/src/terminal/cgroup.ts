import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Returns the lowest memory limit of this process's cgroup and its ancestors, in bytes. Node reads only the first, but
 * a shared server limits each user in an ancestor.
 */
export function cgroupMemory(root = '/'): number {
  const read = (...path: string[]): string => {
    try {
      return readFileSync(join(root, ...path), 'utf8');
    } catch {
      return '';
    }
  };
  // A line of version 2 names no controller; see cgroups(7).
  const groups = [...read('proc/self/cgroup').matchAll(/^\d+:(|memory):(\/.*)$/gm)];
  const limits = groups.flatMap(([, controller = '', path = '']) =>
    path.split('/').flatMap((_, depth, names) => {
      const folder = join('sys/fs/cgroup', controller, ...names.slice(0, depth + 1));
      const files = controller === '' ? ['memory.max', 'memory.high'] : ['memory.limit_in_bytes'];
      return files.map((file) => Number(read(folder, file)) || Infinity);
    }),
  );
  return Math.min(...limits);
}
