/** The languages that the program speaks to people. Files and `--json` are in English always. */
export const LANGUAGES = ['en', 'zh-CN'] as const;

/** One of {@link LANGUAGES}. */
export type Language = (typeof LANGUAGES)[number];

/**
 * Returns the language of the terminal, or English if Lockstep doesn't have that language. Windows doesn't set the
 * POSIX variables, so there the system's locale is the fallback.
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
 * The one of {@link LANGUAGES} that a tag names, as browsers, systems and people write it: `zh`, `zh_CN`,
 * `zh-Hans-SG`. Traditional Chinese is another language.
 */
export function languageNamed(tag: string): Language | undefined {
  if (/^en([_-]|$)/i.test(tag)) return 'en';
  return /^zh([_-]Hans)?([_-](CN|SG|MY))?$/i.test(tag) ? 'zh-CN' : undefined;
}

/** The language of `--lang` among arguments that have not been looked at yet; nothing where it names none of ours. */
export function languageIn(args: readonly string[]): Language | undefined {
  const at = args.findLastIndex((arg) => arg === '--lang' || arg.startsWith('--lang='));
  const value = args[at]?.split('=')[1] ?? args[at + 1] ?? '';
  return at < 0 ? undefined : languageNamed(value);
}
