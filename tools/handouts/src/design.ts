/* A step that asks a question folds our answer under "One design". Its last paragraph links to the library. */

/** The fold, with its Markdown. As in a browser, a fold that is never closed hides the rest. */
export const DESIGN_FOLD: RegExp =
  /<details>\s*<summary>(?:One design|一种设计)<\/summary>([^]*?)(?:<\/details>|$)/;

/** The paragraph that names the library's function, with that name and the file's relative path. */
const LIBRARY_LINK = /^(?:In the library: |库中的实现：)\[`([^`]+)`\]\(([^)\s]+)\)[.。](?:\r?\n){0,2}/gm;

const TOP_LEVEL = /^(?:export |default |async )*(?:function\*?|class|const) (\w+)/;
/** The head of a method ends with a bracket, unlike most calls at that depth. */
const METHOD = /^ {2}(?:private |protected |override |static |async |get )*#?(\w+)(?=[<(]).*[({]$/;

/** Our answer to a step's question. */
export interface Design {
  /** The fold's Markdown, without the link to the library. */
  readonly text: string;
  /** The function that does it in the library. Its file is relative to the handout. */
  readonly library: { readonly name: string; readonly file: string } | undefined;
}

/** Returns the design in a step's Markdown, if it has one. */
export function designIn(step: string): Design | undefined {
  const fold = DESIGN_FOLD.exec(step)?.[1];
  if (fold === undefined) return undefined;
  const [[, name, file = ''] = []] = fold.matchAll(LIBRARY_LINK);
  return { text: withoutLibraryLinks(fold).trim(), library: name === undefined ? undefined : { name, file } };
}

/** Removes the paragraphs that link to the library, unless `isKept` accepts the link's path. */
export function withoutLibraryLinks(handout: string, isKept?: (file: string) => boolean): string {
  return handout.replace(LIBRARY_LINK, (whole, _, file: string) => (isKept?.(file) === true ? whole : ''));
}

/** Returns the line on which a source file declares a name, such as `vote` or `Raft.vote`. It may be private. */
export function lineOfDeclaration(source: string, name: string): number | undefined {
  const own = name.split(/[.#]/).at(-1);
  const declares = (line: string): boolean => (TOP_LEVEL.exec(line) ?? METHOD.exec(line))?.[1] === own;
  const at = source.split(/\r?\n/).findIndex(declares);
  return at < 0 ? undefined : at + 1;
}
