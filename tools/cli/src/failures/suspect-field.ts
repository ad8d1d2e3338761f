import type { Failure } from '@lockstep/test-harness/trace';

/** A field of one node. */
export interface NodeField {
  readonly node: string;
  readonly field: string;
}

/** Returns the field whose history a report suggests. Most reports suggest none. */
export function suspectField({ lines }: Failure): NodeField | undefined {
  for (const { phrase } of lines?.cited ?? []) {
    const { node, field } = phrase.values;
    if (typeof node === 'string' && typeof field === 'string') return { node, field };
  }
  return undefined;
}
