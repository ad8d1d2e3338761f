import type { LabInfo, TestInfo } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Returns a lab's handout, or an empty string if it has none. In a course package, the handouts are in `labs`. */
export function readHandout({ id, folder }: Pick<LabInfo, 'id' | 'folder'>): string {
  const path = [folder, join('labs', id)].map((one) => join(one, 'README.md')).find((one) => existsSync(one));
  return path === undefined ? '' : readFileSync(path, 'utf8');
}

/**
 * Sorts each part's tests into the order of the handout's steps. A step ends with "Tests:" and their ids. If no step
 * lists a test, it goes where the handout first mentions it, or else at the end of its part.
 */
export function inHandoutOrder(tests: readonly TestInfo[], handout: string): TestInfo[] {
  const listed = [...handout.matchAll(/\bTests:[^]*?(?:\n\s*\n|$)/g)];
  const positionOf = ({ id }: TestInfo): number => {
    const name = `\`${id}\``;
    const step = listed.find(([text]) => text.includes(name));
    const position = handout.indexOf(name, step?.index);
    return position < 0 ? handout.length : position;
  };
  const partOf = ({ id }: TestInfo): number => {
    const prefix = id.slice(0, id.lastIndexOf('/') + 1);
    return tests.findIndex((test) => test.id.startsWith(prefix));
  };
  return tests.toSorted((a, b) => partOf(a) - partOf(b) || positionOf(a) - positionOf(b));
}
