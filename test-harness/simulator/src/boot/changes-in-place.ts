/* Detects that a value was modified in place. The check runs for every log entry, so it allocates nothing. */

/** Each object within a value, with its contents at one time. `undefined` if we can't keep track of the value. */
export type Fields =
  | readonly { readonly object: object; readonly contents: readonly unknown[] }[]
  | undefined;

/** A description abbreviates a larger value, so describing it again is cheaper. This also ends a cycle. */
const MAX_CONTENTS = 200;

/** Remembers the contents of a value. */
export function fieldsOf(value: unknown): Fields {
  const fields: NonNullable<Fields>[number][] = [];
  const found = [value];
  for (const object of found) {
    if (typeof object !== 'object' || object === null) continue;
    const isArray = Array.isArray(object);
    if (!isArray && Object.getPrototypeOf(object) !== Object.prototype) return undefined;
    if (found.length + (isArray ? object : Object.keys(object)).length > MAX_CONTENTS) return undefined;
    const contents: unknown[] = isArray ? [...object] : [];
    if (!isArray) for (const key in object) contents.push(key, object[key as keyof object]);
    found.push(...contents);
    fields.push({ object, contents });
  }
  return fields;
}

/** True if the value is known to have the same contents as when {@link fieldsOf} saw it. */
export function isUnchanged(fields: Fields): boolean {
  if (fields === undefined) return false;
  for (const { object, contents } of fields) {
    let at = 0;
    if (Array.isArray(object)) {
      for (; at < object.length; at++) if (object[at] !== contents[at]) return false;
    } else {
      for (const key in object)
        if (key !== contents[at++] || object[key as keyof object] !== contents[at++]) return false;
    }
    if (at !== contents.length) return false;
  }
  return true;
}
