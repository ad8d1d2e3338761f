/*
 * esbuild renames a class that mentions itself, or that shares its name with something in another file. Code can see
 * that in `this.constructor.name` or in a printed value, and the site's compiler renames nothing. esbuild's own
 * `keepNames` would also slow down the creation of every closure.
 */

/** The first line of a class in esbuild's output, with the name of its variable and its own. */
const CLASS_LINE = /^ *(?:(?:var|let|const) (\w+) = )?class(?: (\w+))??(?: extends [\w$.]+)? \{$/gm;

/**
 * Gives each renamed class of a bundle its name back. It only appends to lines, so the source map stays valid.
 *
 * @param sources the texts that were bundled.
 */
export function withClassNames(js: string, sources: readonly string[]): string {
  const declared = new Set(sources.flatMap((text) => text.match(/(?<=\bclass\s+)\w+/g) ?? []));
  return js.replace(CLASS_LINE, (line, variable?: string, own?: string) => {
    const name = own ?? variable ?? '';
    const original = declared.has(name) ? undefined : originalOf(name, declared);
    return original === undefined
      ? line
      : `${line} static { Object.defineProperty(this, "name", { value: "${original}" }); }`;
  });
}

/** esbuild puts an underscore before a name, and digits after it. */
function originalOf(renamed: string, declared: ReadonlySet<string>): string | undefined {
  let name = renamed.replace(/^_/, '');
  while (!declared.has(name) && /\d$/.test(name)) name = name.slice(0, -1);
  return declared.has(name) ? name : undefined;
}
