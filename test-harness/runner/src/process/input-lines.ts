import { readSync } from 'node:fs';

/** Yields the lines of standard input. Reads block, since the child has nothing else to do. */
export function* inputLines(): Generator<string> {
  const chunk = Buffer.alloc(65_536);
  let parts: Buffer[] = [];
  for (let size = readSync(0, chunk); size > 0; size = readSync(0, chunk)) {
    let rest = Buffer.from(chunk.subarray(0, size));
    for (let end = rest.indexOf(10); end !== -1; end = rest.indexOf(10)) {
      parts.push(rest.subarray(0, end));
      yield Buffer.concat(parts).toString('utf8');
      parts = [];
      rest = rest.subarray(end + 1);
    }
    parts.push(rest);
  }
}
