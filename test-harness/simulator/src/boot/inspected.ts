import type { BootContext } from '../suite/types.ts';
import { detailOf } from '../trace/detail.ts';

/** The maximum number of fields from `inspect()` that a page shows. */
const MAX_FIELDS = 24;

/**
 * Returns a function that puts the fields of `subject.inspect()` on the page of a run. Call it from the lab's `sample`.
 * It does nothing if the run isn't recorded or the subject has no `inspect()`.
 */
export function inspector(
  subject: unknown,
  show: BootContext['show'],
  onChange?: (name: string, text: string | undefined) => void,
): () => void {
  if (show === undefined || typeof subject !== 'object' || subject === null) return () => undefined;
  let shown: ReadonlyMap<string, string> = new Map();
  return () => {
    const fields = fieldsOf(subject);
    for (const name of new Set([...shown.keys(), ...fields.keys()]))
      if (fields.get(name) !== shown.get(name)) {
        show(`inspect/${name}`, fields.get(name));
        onChange?.(name, fields.get(name));
      }
    shown = fields;
  };
}

/** If `inspect()` throws, show its error on the page. It must not hide the failure that the page is about. */
function fieldsOf(subject: { readonly inspect?: unknown }): Map<string, string> {
  try {
    const given: unknown =
      typeof subject.inspect === 'function' ? Reflect.apply(subject.inspect, subject, []) : {};
    const isRecord =
      typeof given === 'object' && given !== null && !Array.isArray(given) && !(given instanceof Map);
    const fields = isRecord ? given : { state: given };
    const names = Object.keys(fields).slice(0, MAX_FIELDS);
    return new Map(names.map((name) => [name, detailOf(Reflect.get(fields, name))]));
  } catch (error) {
    return new Map([['inspect() threw', error instanceof Error ? error.message : typeof error]]);
  }
}
