/* Points and dates stand between markers in a handout, so an update can set them wherever the teacher has put them. */

const VALUE = /<!--value ([\w-]+)-->(.*?)<!--\/value-->/g;

/** Puts markers around a value that comes from the settings. */
export function marked(name: string, value: string | number): string {
  return `<!--value ${name}-->${value}<!--/value-->`;
}

/** Returns a text as its readers see it. */
export function unmarked(text: string): string {
  return text.replace(VALUE, '$2');
}

/**
 * Copies the values of `next` into the teacher's file and its base. A value that the teacher has edited stays in both,
 * so that the merge reports a conflict.
 */
export function withNewValues(file: string, base: string, next: string): [file: string, base: string] {
  const replace = (old: string, now: string): void => {
    if (file.includes(old) && base.includes(old))
      [file, base] = [file.replaceAll(old, () => now), base.replaceAll(old, () => now)];
  };
  // A handout has no markers until its lab has settings. Adding them shouldn't conflict with an edit nearby.
  for (const line of next.split('\n'))
    if (line !== unmarked(line)) replace(`\n${unmarked(line)}\n`, `\n${line}\n`);
  for (const [now, name] of next.matchAll(VALUE)) {
    const [old] = base.matchAll(VALUE).find((one) => one[1] === name) ?? [];
    if (old !== undefined) replace(old, now);
  }
  return [file, base];
}
