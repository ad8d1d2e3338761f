// @ts-check
// Nx gives a plugin the raw command line, and doesn't say which words are for the target.

/** Nx's own flags. Any other flag counts as the target's, so a flag that is missing here never hides an argument. */
const SWITCHES = flags(`
  agents all batch cloud disable-nx-cache disable-remote-cache dte exclude-task-dependencies help nx-bail
  nx-ignore-cycles prod skip-nx-cache skip-remote-cache skip-sync stdin tui uncommitted untracked use-agents verbose
  version`);
const WITH_VALUE = flags(`
  base c configuration explain graph head max-parallel output-style parallel project runner tui-auto-exit`);
/** In `run-many` and `affected`, these take every word up to the next flag. Elsewhere they take one. */
const WITH_LIST = flags('exclude files p projects t target targets');

/** The options of `lockstep test` that take a value and name no file. */
const REPEATABLE = ['--part', '--step', '--test', '--seed', '--seeds', '--first-seed', '--jobs', '--lang'];

/**
 * Returns the arguments that the target gets from the words after `nx`. Throws if they stand on both sides of `--`,
 * because Nx would silently drop those before it.
 *
 * @param {readonly string[]} words
 * @returns {string[]}
 */
export function targetArguments(words) {
  const separator = words.indexOf('--');
  if (separator === -1) return withoutNxWords(words);
  const dropped = withoutNxWords(words.slice(0, separator));
  if (dropped.length > 0)
    throw new Error(`Nx would ignore "${dropped.join(' ')}". Put all of the target's arguments after "--".`);
  return words.slice(separator + 1);
}

/**
 * True if the arguments only choose tests and fixed seeds, so that the same code gives the same result again.
 *
 * @param {readonly string[]} args
 * @returns {boolean}
 */
export function isRepeatable(args) {
  const [flag, value, ...rest] = args.flatMap((word, index) =>
    index === 0 ? word.split(/=(.*)/s, 2) : word,
  );
  if (flag === undefined) return true;
  if (flag === '--bail') return isRepeatable(args.slice(1));
  return REPEATABLE.includes(flag) && value !== undefined && value !== 'random' && isRepeatable(rest);
}

/**
 * True if the words after `nx` may select several projects.
 *
 * @param {readonly string[]} words
 */
export function runsMany(words) {
  return /^(run-many|affected)/.test(words[0] ?? '');
}

/**
 * Removes Nx's flags with their values, and the words that name the task.
 *
 * @param {readonly string[]} words
 */
function withoutNxWords(words) {
  const isForMany = runsMany(words);
  // One task has two names, as in `test raft` or `run raft:test`.
  let namesLeft = isForMany ? 1 : 2;
  let valuesLeft = 0;
  return words.filter((word, index) => {
    if (word.startsWith('-')) {
      const count = valueCount(word, words[index + 1] ?? '', isForMany);
      valuesLeft = count ?? 0;
      // In a project's folder, its name is optional. So in `lab --step 5`, the 5 is no name.
      if (count === undefined) namesLeft = 0;
      return count === undefined;
    }
    if (valuesLeft > 0) valuesLeft--;
    else if (namesLeft > 0) namesLeft--;
    else return true;
    return false;
  });
}

/**
 * Returns how many of the following words belong to a flag of Nx's, or `undefined` if the flag is the target's.
 *
 * @param {string} flag
 * @param {string} next
 * @param {boolean} isForMany
 */
function valueCount(flag, next, isForMany) {
  const name = normalized(flag.replace(/^--no-|=.*/gs, ''));
  if (![SWITCHES, WITH_VALUE, WITH_LIST].some((names) => names.has(name))) return undefined;
  if (flag.includes('=') || flag.startsWith('--no-')) return 0;
  if (SWITCHES.has(name)) return ['true', 'false'].includes(next) ? 1 : 0;
  return isForMany && WITH_LIST.has(name) ? Infinity : 1;
}

/** @param {string} names */
function flags(names) {
  return new Set(names.trim().split(/\s+/).map(normalized));
}

/**
 * Nx accepts both `--skip-nx-cache` and `--skipNxCache`.
 *
 * @param {string} flag
 */
function normalized(flag) {
  return flag.replace(/^-+/, '').replace(/-(.)/g, (_, letter) => String(letter).toUpperCase());
}
