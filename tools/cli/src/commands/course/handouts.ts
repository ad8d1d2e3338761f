/* Makes a handout true for one course: its links, commands, parts and points. */
import { withoutLibraryLinks } from '@lockstep/handouts/design';
import { withoutOurCode } from '@lockstep/handouts/site-text';
import {
  withCourseTerms,
  type CourseTerms,
  type LabInfo,
  type PartInfo,
} from '@lockstep/test-harness/runner';
import { basename } from 'node:path';
import { summarize } from '../../labs/assignments.ts';
import { formatPoints } from '../../terminal/table.ts';
import { msg, pluralize, type Sentence, type Text } from '@lockstep/sentences';
import { marked } from './values.ts';
import { sentencesOf } from '../../labs/course-scoring.ts';

/** What a handout's text depends on. */
export interface HandoutSetting {
  /** The labs of the course. */
  readonly labs: readonly LabInfo[];
  /** The ids of the labs whose references the students have. */
  readonly references: readonly string[];
  /** The commands that the edition lacks. */
  readonly lacks: readonly string[];
  readonly terms: CourseTerms | undefined;
  /** Translates into the handout's language. */
  readonly translate: (text: Text) => string;
}

/** Reports whether a file in a lab's folder is a handout, in any language, or one of its pictures. */
export function isOfHandout(name: string): boolean {
  return /^README(\.[\w-]+)?\.md$|\.svg$/.test(name);
}

/** Reports whether a file in a lab's folder is the reference page with its limits, in any language. */
export function isLimitsPage(name: string): boolean {
  return /^limits(\.[\w-]+)?\.md$/.test(name);
}

/** The pages of `docs` that a course has. */
export const STUDENT_PAGES = ['language.md', 'own-tests.md', 'vitest.md'].flatMap((name) => [
  `docs/${name}`,
  `docs/zh-CN/${name}`,
]);

/** Adapts one of those pages. It loses its last section if that's for teachers, and its links to other pages. */
export function studentPage(text: string): string {
  return text
    .replace(/\n## (For teachers|教师须知)\n[^]*/, '')
    .replace(RELATIVE_LINK, (whole, label: string, target: string) =>
      STUDENT_PAGES.includes(`docs/${target.replace(/#.*/, '')}`) ? whole : label,
    );
}

/** Matches a link to another file, with its label and its target. */
export const RELATIVE_LINK = /\[([^\]]*)\]\(((?!https?:|#)[^)\s]+)\)/g;

/** Adapts a handout to a course's files. Links to files that the course lacks become plain text. */
export function handoutText(text: string, lab: Pick<LabInfo, 'id'>, labs: readonly LabInfo[]): string {
  return text.replace(RELATIVE_LINK, (whole, label: string, target: string) => {
    if (target.endsWith('.svg') || isLimitsPage(basename(target).replace(/#.*/, ''))) return whole;
    if (STUDENT_PAGES.some((page) => target.replace(/#.*/, '').endsWith(page))) return whole;
    const api = /^\.\.\/\.\.\/libs\/api\/src\/(.*)$/.exec(target);
    if (api !== null) return `[${label}](../../work/${lab.id}/.lockstep-api/${api[1] ?? ''})`;
    const other = /^\.\.\/([^/]+)\/README(\.[\w-]+)?\.md/.exec(target);
    return other !== null && labs.some(({ id }) => id === other[1]) ? whole : label;
  });
}

/** A passage that only some courses get. A marker on a line of its own takes that line with it. */
const PASSAGE = /<!-- needs (\S+) -->\n{0,2}([^]*?)(?:\n<!-- \/needs -->\n(\n?)|<!-- \/needs -->)/g;
/** The second table of a handout lists its parts. */
const PARTS_TABLE = /(?:^\|.*\n)*^\| A \|.*\n(?:\|.*\n)*/m;

/** Returns the handout as the students of a course get it. */
export function courseHandout(stock: string, lab: LabInfo, setting: HandoutSetting): string {
  const { labs, references, lacks, terms, translate } = setting;
  const standIns = terms?.standIns ?? {};
  const ownLayers = lab.layers
    .flatMap((id) => (references.includes(id) ? [] : (standIns[id] ?? id)))
    .filter((id) => !references.includes(id));
  const named = Object.entries(standIns).reduce(withStandIn, withoutLibraryLinks(withoutOurCode(stock)));
  const lacking = [
    ...lacks,
    'short-course',
    ...(ownLayers.length > 0 ? ['our-layers'] : []),
    ...(ownLayers.length > 0 || terms !== undefined ? ['default-grading'] : []),
  ];
  let text = handoutText(named, lab, labs).replace(PASSAGE, (_, need: string, passage: string, gap = '') =>
    lacking.includes(need) ? '' : `${passage}${gap}`,
  );
  const graded = terms === undefined ? lab.parts : withCourseTerms(lab, terms).parts;
  const kept = new Set(graded.flatMap(({ tests }) => tests.map(({ id }) => id)));
  const dropped = lab.parts.flatMap(({ tests }) => tests.flatMap(({ id }) => (kept.has(id) ? [] : [id])));
  if (terms !== undefined)
    text = withTerms(withoutTests(withParts(text, lab, graded, translate), dropped), terms, translate);
  const notes = [
    ...Object.entries(standIns).map(
      ([id, own]) =>
        msg`This course uses ${own} wherever the handout or the code says ${id}. The interface is the same.`,
    ),
    ...ownLayers.map(
      (id) => msg`Your tests run on your own ${id}, so it also needs any optional methods that a part uses.`,
    ),
    ...sentencesOf(terms, 'rules'),
    ...(dropped.some((id) => text.includes(`\`${id}\``))
      ? ['This course leaves out some of the tests that this handout mentions.']
      : []),
  ];
  const list = notes.map((note) => `- ${translate(note)}\n`).join('') + assignmentsText(terms, translate);
  return list === '' ? text : text.replace(PARTS_TABLE, (table) => `${table}\n${list}`);
}

/** Renames a layer in the lines that say which lab to write. Its name in `--with` stays. */
function withStandIn(text: string, [id, own]: readonly [string, string]): string {
  const title = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);
  return text.replace(RegExp(`^.*(needs our-layers|work/${id}).*`, 'gm'), (line) =>
    line.replaceAll(`/${id}`, `/${own}`).replaceAll(title(id), title(own)),
  );
}

/** Returns the rules that only some assignments have, and then the table of assignments. */
export function assignmentsText(
  terms: CourseTerms | undefined,
  translate: HandoutSetting['translate'],
): string {
  if (terms?.assignments === undefined) return '';
  const rules = terms.assignments.flatMap((one) =>
    sentencesOf(one, 'rules').flatMap((rule) =>
      terms.rules.includes(String(rule)) ? [] : `- \`${one.assignment}\`: ${translate(rule)}`,
    ),
  );
  const rows = terms.assignments
    .map(summarize)
    .map(
      ({ name, parts, points, due }) =>
        `| \`${name}\` | ${parts.join(', ')} | ${marked(`worth-${name}`, points)} | ${marked(`due-${name}`, due)} |`,
    );
  const table = [translate('| assignment | parts | points | due |'), '|---|---|---|---|', ...rows];
  const usage = translate(
    'Test an assignment with `npx lockstep test NAME`, and pack it with `npx lockstep submit NAME`.',
  );
  return [...rules, '', ...table, '', '<!-- terminal -->', '', usage, '', '<!-- /terminal -->', ''].join(
    '\n',
  );
}

/** Sets each part's points. An ungraded part stays only if a graded one follows, which builds on it. */
function withParts(
  text: string,
  lab: LabInfo,
  graded: readonly PartInfo[],
  translate: HandoutSetting['translate'],
): string {
  const last = lab.parts.findLastIndex(({ id }) => graded.some((part) => part.id === id));
  // With only another language's tests, the settings say nothing about these parts.
  if (last === -1) return text;
  const gone = lab.parts.slice(last + 1).map(({ id }) => id);
  return lab.parts.reduce(
    (all, { id }) => {
      const row = new RegExp(`^(\\| ${id} \\|.*\\| )[\\d.]+ \\|\\n`, 'm');
      const heading = `^## (?:Part ${id}:|${id} 部分：)`;
      const section = new RegExp(`${heading}[^]*?(?=^## |$(?![^]))`, 'm');
      if (gone.includes(id))
        return all.replace(PARTS_TABLE, (table) => table.replace(row, '')).replace(section, '');
      const tests = graded.find((part) => part.id === id)?.tests ?? [];
      const points = Number(formatPoints(tests.reduce((sum, test) => sum + test.points, 0)));
      const worth = translate(points === 0 ? 'no points' : pluralize(points, 'point'));
      return all
        .replace(PARTS_TABLE, (table) =>
          table.replace(row, (_, start: string) => `${start}${marked(`points-${id}`, points)} |\n`),
        )
        .replace(
          new RegExp(`(${heading}.*[(（]).*([)）])$`, 'm'),
          (_, start, end) => `${start}${marked(`part-${id}`, worth)}${end}`,
        );
    },
    withoutHours(text, gone),
  );
}

/** Corrects a row such as `| time | about 25 hours: A 5, B 20 |`. */
function withoutHours(text: string, gone: readonly string[]): string {
  return text.replace(
    /(?<=^\|[^|]*\|\D*)\d+(\D*)(A \d+(?:(, |，)[B-Z] \d+)+)/m,
    (_, unit, list: string, comma: string) => {
      const kept = list.split(comma).filter((one) => !gone.includes(one.charAt(0)));
      return `${kept.reduce((sum, one) => sum + Number(one.slice(2)), 0)}${unit}${kept.join(comma)}`;
    },
  );
}

/** Takes tests out of the steps' lists. */
function withoutTests(text: string, dropped: readonly string[]): string {
  const lists = /(Tests: ?|对应测试：)((?:\s*`[^`]+`(?:,|、|\sand|\s?和)?)+)([.。])( ?)/g;
  return text.replace(lists, (whole, label: string, list: string, end: string, space: string) => {
    const all = list.match(/`[^`]+`/g) ?? [];
    const kept = all.filter((name) => !dropped.includes(name.slice(1, -1)));
    if (kept.length === all.length) return whole;
    return kept.length === 0 ? '' : `${label}${kept.join(end === '.' ? ', ' : '、')}${end}${space}`;
  });
}

/** Adds the due date to the first table, and the hidden tests to the table of parts. */
function withTerms(
  text: string,
  { due, hiddenPoints }: CourseTerms,
  translate: HandoutSetting['translate'],
): string {
  const dated =
    due === undefined
      ? text
      : text.replace(
          /^\|---\|---\|\n/m,
          (rule) => `${rule}| ${translate('due')} | ${marked('due', due)} |\n`,
        );
  if (hiddenPoints === 0) return dated;
  return dated.replace(PARTS_TABLE, (table) => {
    const blanks = ' |'.repeat((/^\| A .*/m.exec(table)?.[0].split('|').length ?? 5) - 5);
    const points = marked('hidden', formatPoints(hiddenPoints));
    return `${table}| | ${translate("the grader's hidden tests")} |${blanks} ${points} |\n`;
  });
}

/** Returns the rules that say which lower layers the grader uses. */
export function layerRules(
  lab: { readonly layers: readonly string[]; readonly standIns?: LabInfo['standIns'] },
  source: CourseTerms['scoring']['layers'],
): Sentence[] {
  return lab.layers.map((id) =>
    source === 'own'
      ? msg`The grader runs this lab on your own ${lab.standIns?.[id] ?? id}, so hand in both.`
      : msg`The grader runs this lab on a correct ${id}, so a bug in yours costs no points here.`,
  );
}
