import { lexer, walkTokens, type Token, type Tokens } from 'marked';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';

/** The language tags in the paths of translated documents. */
const LANGUAGES = ['zh-CN'];

/** The parts of a section that must be the same in a translation. */
interface Section {
  readonly line: number;
  readonly title: string;
  readonly depth: number;
  /**
   * The section's commands, numbers, links and so on, by kind. Their order is ignored, since word order differs
   * between languages.
   */
  readonly features: ReadonlyMap<string, string[]>;
}

/**
 * Compares each translation with its original, section by section: headings, tables, commands, names, numbers and
 * links.
 *
 * @param documents the absolute paths of the documents to check.
 */
export function checkTranslations(root: string, documents: readonly string[]): string[] {
  return documents.flatMap((path) => {
    const original = originalOf(path);
    if (original === undefined) return [];
    // A translation's glossary also lists how it translates each term, so it has more entries.
    if (basename(path) === 'glossary.md') return [];
    const name = relative(root, path);
    if (!existsSync(original)) {
      // A page may exist only in the other language.
      return basename(dirname(path)) === languageOf(path)
        ? []
        : [`${name}:1  The English original doesn't exist.`];
    }
    const pair = [original, path];
    return differences(name, sectionsOf(original, pair, languageOf(path)), sectionsOf(path, pair));
  });
}

/** `README.zh-CN.md` translates `README.md`, and `docs/zh-CN/course.md` translates `docs/course.md`. */
export function originalOf(path: string): string | undefined {
  const language = languageOf(path);
  if (language === undefined) return undefined;
  const name = basename(path).replace(`.${language}.`, '.');
  const isBeside = name !== basename(path);
  return join(isBeside ? dirname(path) : dirname(dirname(path)), name);
}

/** The language of a translated document; `undefined` for an English one. */
export function languageOf(path: string): string | undefined {
  return LANGUAGES.find((tag) => basename(path).includes(`.${tag}.`) || basename(dirname(path)) === tag);
}

/** Returns the path of a file's translation, or the file itself if it has none. */
function translationOf(path: string, language: string): string {
  const beside = path.replace(/(\.\w+)$/, `.${language}$1`);
  const below = join(dirname(path), language, basename(path));
  return [beside, below].find((candidate) => existsSync(candidate)) ?? path;
}

function differences(name: string, wanted: readonly Section[], found: readonly Section[]): string[] {
  const outline = (sections: readonly Section[]): string => sections.map(({ depth }) => depth).join(' ');
  if (outline(wanted) !== outline(found)) {
    const at = found.find(({ depth }, i) => depth !== wanted[i]?.depth) ?? found.at(-1);
    const other = wanted[at === undefined ? 0 : found.indexOf(at)] ?? wanted.at(-1);
    return [
      `${name}:${at?.line ?? 1}  The headings differ from here on: the original has "${other?.title ?? ''}".`,
    ];
  }
  return found.flatMap((section, i) => {
    const original = wanted[i]?.features ?? new Map<string, string[]>();
    return [...new Set([...original.keys(), ...section.features.keys()])].flatMap((kind) => {
      const [lacks, adds] = surplus(original.get(kind) ?? [], section.features.get(kind) ?? []);
      const messages = [
        ...(lacks.length === 0 ? [] : [`lacks ${lacks.join(', ')}`]),
        ...(adds.length === 0 ? [] : [`has extra ${adds.join(', ')}`]),
      ];
      const title = wanted[i]?.title ?? '';
      return messages.length === 0
        ? []
        : [
            `${name}:${section.line}  Check the ${kind} in "${title}": the translation ${messages.join(' and ')}.`,
          ];
    });
  });
}

/** Returns the items that only one of the lists has, counting duplicates. */
function surplus(first: readonly string[], second: readonly string[]): [first: string[], second: string[]] {
  const left = [...second];
  const lacking = first.filter((item) => {
    const at = left.indexOf(item);
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
  return [lacking, left];
}

/**
 * Splits a document into sections.
 *
 * @param pair the original and its translation, which may link to each other.
 * @param language maps links to their translations in this language, where those exist.
 */
function sectionsOf(path: string, pair: readonly string[], language?: string): Section[] {
  const sections: (Section & { readonly features: Map<string, string[]> })[] = [
    { line: 1, title: 'the beginning', depth: 0, features: new Map() },
  ];
  let line = 1;
  for (const token of lexer(readFileSync(path, 'utf8'))) {
    if (token.type === 'heading') {
      const { text, depth } = token as Tokens.Heading;
      sections.push({ line, title: text, depth, features: new Map() });
    }
    line += token.raw.split('\n').length - 1;
    const features = sections.at(-1)?.features;
    if (features === undefined) continue;
    void walkTokens([token], (inner) => {
      for (const [kind, item] of featuresOf(inner, (href) => targetOf(href, path, pair, language)))
        features.getOrInsert(kind, []).push(item);
    });
  }
  return sections;
}

/** Returns the parts of a token that don't depend on the language. */
function featuresOf(token: Token, targetOfLink: (href: string) => string): [kind: string, item: string][] {
  switch (token.type) {
    case 'table': {
      const { header, rows } = token as Tokens.Table;
      return [['tables', `one of ${header.length} columns and ${rows.length} rows`]];
    }
    case 'code': {
      const { lang = '', text } = token as Tokens.Code;
      return withoutComments(text, lang).map((command) => ['code', inAnyLanguage(command)]);
    }
    case 'codespan':
      return [['names', inAnyLanguage((token as Tokens.Codespan).text)]];
    case 'link':
    case 'image':
      return [['links', targetOfLink((token as Tokens.Link).href)]];
    case 'html':
      return (token.raw.match(/<(?:details|summary)>/g) ?? []).map((tag) => ['hints', tag]);
    case 'text':
    case 'heading':
      // Nested tokens are visited separately.
      if ('tokens' in token && token.tokens !== undefined) return [];
      return (token.raw.match(/\d+(?:[.,]\d+)*/g) ?? []).map((number) => ['numbers', number]);
    default:
      return [];
  }
}

/** Strips the `--lang` option that a translation adds to a command. */
const inAnyLanguage = (command: string): string => command.replace(/ --lang [\w-]+$/, '');

/** Returns a sample's lines without comments. Program output isn't compared, since it's translated. */
function withoutComments(text: string, language: string): string[] {
  const lines = text.split('\n');
  if (language === 'text') return ['output'];
  return lines
    .map((line) => line.replace(/(^|\s)(#|\/\/|\/\*\*).*$/, '').trimEnd())
    .filter((line) => line.trim() !== '');
}

function targetOf(
  href: string,
  document: string,
  pair: readonly string[],
  language: string | undefined,
): string {
  if (/^[a-z]+:/i.test(href)) return href;
  const [path = '', fragment] = href.split('#');
  const target = path === '' ? document : join(dirname(document), path);
  const place = pair.includes(target)
    ? 'this document'
    : relative(process.cwd(), language === undefined ? target : translationOf(target, language));
  return fragment === undefined ? place : `${place}, a heading`;
}
