import type { Value } from '@lockstep/sentences';
import { askableName, type Failure } from '@lockstep/test-harness/trace';

/** A field of one node. */
export interface NodeField {
  readonly node: string;
  readonly field: string;
}

/** The sentences about a change. Their values have its `node` and its `name`. */
const CHANGES = ['follow/code/changed', 'follow/changed to'];

/** Returns the field of the most direct change that a report shows, if it shows any. */
export function shownChange({ lines, verdict: { explanation } }: Failure): NodeField | undefined {
  const told = [
    ...(lines?.cited ?? []),
    ...(explanation ? [explanation, ...(explanation.details ?? [])] : []),
  ];
  return changesIn(told.flatMap(({ phrase }) => phrase ?? []))[0];
}

function changesIn(value: Value): NodeField[] {
  if (typeof value !== 'object') return [];
  if (!('id' in value)) return value.flatMap(changesIn);
  const { node, name } = value.values;
  const isChange = CHANGES.includes(value.id) && typeof node === 'string' && typeof name === 'string';
  return isChange ? [{ node, field: askableName(name) }] : changesIn(Object.values(value.values));
}
