/** The bundler's namespace for the files of the importable modules. */
export const MODULE_NAMESPACE = 'lockstep-module';

/** The bundler starts each file's code with a comment that has its namespace and its path. */
const FILE_COMMENT = /^ {2}\/\/ (submission|lockstep-\w+):/gm;

/** Returns a test for the positions in a bundle that hold the code of an imported module. */
export function moduleCodeIn(js: string): (position: number) => boolean {
  const files = [...js.matchAll(FILE_COMMENT)];
  if (!files.some(([, namespace]) => namespace === MODULE_NAMESPACE)) return () => false;
  return (position) => files.findLast(({ index }) => index <= position)?.[1] === MODULE_NAMESPACE;
}
