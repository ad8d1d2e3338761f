import type { Reads } from './reads.ts';
import type { Values, Variable } from './values.ts';

/** Receives a change. `undefined` stands for an element or entry that doesn't exist. */
export type ChangeListener = (name: string, before: string | undefined, after: string | undefined) => void;

/** What a variable held at one moment. */
export interface Copy {
  readonly at: number;
  readonly reads: Reads;
  readonly text: string;
  /** The length of a slice or an array. */
  readonly length: number | undefined;
  /** By what follows the variable's name, such as `[3]` or `.Term`. */
  readonly parts: ReadonlyMap<string, Copy> | undefined;
  /** True if a slice or a map in it is too large to copy whole. */
  readonly isPartial: boolean;
}

/** How much of a variable a copy holds. */
export interface Detail {
  /** The most elements or entries of one slice or map. */
  readonly parts: number;
  readonly depth: number;
  /** Keeps long strings whole, and watches what the value in any interface points to. */
  readonly isExact: boolean;
}

const FOR_REPORTS: Detail = { parts: 100, depth: 3, isExact: false };
/** A struct with a longer text is compared field by field. */
const MAX_CHARACTERS = 40;

/** Copies a variable, and reuses the parts of an older copy that are still right. */
export function copyOf(
  outer: Values,
  view: DataView,
  { at, layout }: Variable,
  old?: Copy,
  detail = FOR_REPORTS,
  depth = 0,
): Copy {
  if (old?.at === at && old.reads.areUnchanged(view)) return old;
  // An interface inside a field is usually a command in a log, and watching what it points to is slow.
  const values = outer.fresh({ watchesInterfaces: depth === 0 || detail.isExact });
  const { variables, length } = depth < detail.depth ? values.partsOf(at, layout, detail.parts) : {};
  const parts =
    variables &&
    new Map(
      variables.map((one) => [
        one.name,
        copyOf(values, view, one, old?.parts?.get(one.name), detail, depth + 1),
      ]),
    );
  let isPartial = (length ?? 0) > detail.parts || (layout.Kind === 'map' && parts === undefined);
  for (const part of parts?.values() ?? []) {
    values.reads.include(part.reads);
    isPartial ||= part.isPartial;
  }
  // The parts already watch everything that the text shows.
  const formatter = parts === undefined ? values : values.fresh();
  // Formatting a whole log after each append would be slow.
  const format = detail.isExact ? 'whole' : 'ending';
  const text = depth === 0 && length !== undefined ? `[… (${length})]` : formatter[format](at, layout);
  return { at, reads: values.reads, text, length, parts, isPartial };
}

/** Reports the elements, entries and fields in which two copies of a variable differ. */
export function compare(
  name: string,
  old: Copy | undefined,
  now: Copy | undefined,
  onChange: ChangeListener,
): void {
  if (old === now) return;
  if (!old?.parts || !now?.parts || (now.text.startsWith('{') && now.text.length <= MAX_CHARACTERS)) {
    if (old?.text !== now?.text) onChange(name, old?.text, now?.text);
    return;
  }
  if (old.length !== now.length) onChange(`len(${name})`, String(old.length), String(now.length));
  for (const [suffix, part] of now.parts) {
    const before = old.parts.get(suffix);
    // A copy has only the end of a long slice.
    const isUnknown = !before && old.length !== undefined && Number(suffix.slice(1, -1)) < old.length;
    if (!isUnknown) compare(name + suffix, before, part, onChange);
  }
  if (now.length !== undefined) return;
  for (const [suffix, { text }] of old.parts)
    if (!now.parts.has(suffix)) onChange(name + suffix, text, undefined);
}
