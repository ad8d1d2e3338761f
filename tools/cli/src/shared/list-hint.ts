/** Options that take a list with commas, and what an item of each list looks like. */
const LISTS = { '--part': /^[a-z0](?:,[a-z0])*,?$/i, '--test': /^[\w*-]+\/[\w*]\/[^\s.]*$/ };

/** Suggests `--part A,B` for a command line that has `--part A B`. Returns `undefined` for any other. */
export function listHint(args: readonly string[]): string | undefined {
  const words = args.flatMap((arg) => (arg.startsWith('--') ? arg.split(/=(.*)/s, 2) : arg));
  for (const [option, item] of Object.entries(LISTS)) {
    const at = words.indexOf(option);
    if (at < 0) continue;
    const [first = '', ...rest] = words.slice(at + 1);
    const end = rest.findIndex((word) => !item.test(word));
    const more = end < 0 ? rest : rest.slice(0, end);
    if (more.length > 0) return `${option} ${[first, ...more].map((word) => word.replace(/,$/, '')).join()}`;
  }
  return undefined;
}
