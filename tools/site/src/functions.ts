/* Finds the functions of a solution by their layout. That works on code that doesn't compile, too. */
import type { Files } from '@lockstep/handouts/files';
import type { WorkedStep } from '@lockstep/handouts/worked-solution';

/** A function or a method. */
export interface DeclaredFunction {
  readonly path: string;
  readonly name: string;
  /** How many earlier functions in the file have the same name. */
  readonly nth: number;
  readonly line: number;
  readonly text: string;
}

const HEAD = /^(?: {2}(?:private |async )*|(?:export |default |async )*function\*? )(\w+)[<(].*[({]$/gm;

/** Lists the functions in some files. */
export function functionsIn(files: Files): DeclaredFunction[] {
  return Object.entries(files).flatMap(([path, code]) =>
    [...code.matchAll(HEAD)].map(({ 0: head, 1: name = '', index }, i, all) => ({
      path,
      name,
      nth: all.slice(0, i).filter((other) => other[1] === name).length,
      line: code.slice(0, index).split('\n').length,
      text: code.slice(index, code.indexOf(head.startsWith(' ') ? '\n  }' : '\n}', index)),
    })),
  );
}

/** Lists the functions that our solution to a step changes: stubs first, and then by how much they grow. */
export function changedBy({ before, after }: WorkedStep): Pick<DeclaredFunction, 'path' | 'name' | 'nth'>[] {
  const later = functionsIn(after);
  const growthOf = (old: DeclaredFunction): number => {
    const { text = '' } = later.find((one) => isSameFunction(one, old)) ?? {};
    if (text === old.text) return -Infinity;
    return old.text.includes('NotImplemented') ? Number.MAX_VALUE : text.length - old.text.length;
  };
  return functionsIn(before)
    .filter((old) => growthOf(old) > -Infinity)
    .sort((a, b) => growthOf(b) - growthOf(a))
    .map(({ path, name, nth }) => ({ path, name, nth }));
}

/** True for two versions of one function. */
export function isSameFunction(
  a: DeclaredFunction,
  b: Pick<DeclaredFunction, 'path' | 'name' | 'nth'>,
): boolean {
  return a.path === b.path && a.name === b.name && a.nth === b.nth;
}
