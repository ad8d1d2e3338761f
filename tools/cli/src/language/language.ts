/** The languages of Lockstep's output. Data files and `--json` are always in English. */
export const LANGUAGES = ['en', 'zh-CN'] as const;

/** One of {@link LANGUAGES}. */
export type Language = (typeof LANGUAGES)[number];

/**
 * Returns the terminal's language, or English if Lockstep doesn't support it. Windows doesn't set the POSIX
 * variables, so we fall back on the system's locale there.
 */
export function languageOf(
  { LC_ALL, LC_MESSAGES, LANG }: Readonly<Record<string, string | undefined>>,
  platform: NodeJS.Platform = process.platform,
  systemLocale = (): string => new Intl.DateTimeFormat().resolvedOptions().locale,
): Language {
  const set = [LC_ALL, LC_MESSAGES, LANG].find((value) => value !== undefined && value !== '');
  const tag = set ?? (platform === 'win32' ? systemLocale() : '');
  return languageNamed(tag.replace(/(?:[.@]|-u-).*$/, '')) ?? 'en';
}

/**
 * Maps a tag such as `zh`, `zh_CN` or `zh-Hans-SG` to one of {@link LANGUAGES}. Traditional Chinese doesn't match.
 */
export function languageNamed(tag: string): Language | undefined {
  if (/^en([_-]|$)/i.test(tag)) return 'en';
  return /^zh([_-]Hans)?([_-](CN|SG|MY))?$/i.test(tag) ? 'zh-CN' : undefined;
}

/** Finds `--lang` in unparsed arguments. Returns `undefined` if it's missing or names an unsupported language. */
export function languageIn(args: readonly string[]): Language | undefined {
  const at = args.findLastIndex((arg) => arg === '--lang' || arg.startsWith('--lang='));
  const value = args[at]?.split('=')[1] ?? args[at + 1] ?? '';
  return at < 0 ? undefined : languageNamed(value);
}
