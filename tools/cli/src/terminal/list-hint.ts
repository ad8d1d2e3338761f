/** The options that take a comma-separated list, each with a pattern that matches its items. */
const LISTS = { '--part': /^[a-z0](?:,[a-z0])*,?$/i, '--test': /^[\w*-]+\/[\w*]\/[^\s.]*$/ };

/** Suggests `--part A,B` if the command line has `--part A B`. Otherwise returns `undefined`. */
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
