import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { Files } from '@lockstep/handouts/files';
import {
  LIMITS_ANCHOR,
  LINKED_FOLDER,
  type Action,
  type HandoutPage,
  type LabContent,
  type Part,
} from '../formats.ts';
import { changedBy } from '../functions.ts';
import { DESIGN_FOLD, lineOfDeclaration } from '@lockstep/handouts/design';
import { questionIn } from '@lockstep/handouts/question';
import {
  isOptional,
  isRechecked,
  sectionsOf,
  testsWithoutStep,
  WHEN_DONE,
  type Section,
  type Step,
} from '@lockstep/handouts/steps';
import type { WorkedStep } from '@lockstep/handouts/worked-solution';
import {
  projectPath,
  anchorOf,
  findLimits,
  readDocument,
  renderText,
  type LabSetting,
  type Setting,
  type Target,
} from './markdown.ts';

/** A lab's handout in one language, with what its pages refer to. */
export interface Handout {
  /** The lab's title. */
  readonly title: string;
  /** Missing if the lab has no handout. */
  readonly path: string | undefined;
  /** The path of the English handout, whose headings give the pages their ids. */
  readonly original: string | undefined;
  readonly parts: readonly Part[];
  readonly starter: Files;
  readonly worked?: readonly WorkedStep[];
}

/** A sentence that only lists tests. A step's page shows its tests anyway. */
const TEST_LIST = /(?:\bTests:|对应测试：)\s*(?:`[^`]+`(?:,|、|\s|and|和)*)+[.。]/g;

/** Splits a handout into a page for each step and for each other section, and adds the files that it links to. */
export function renderHandout(handout: Handout, setting: Setting): Pick<LabContent, 'pages' | 'linked'> {
  const { path, original, parts, starter } = handout;
  const read = (file: string | undefined): Section[] =>
    sectionsOf(file === undefined ? '' : readDocument(file, setting), parts);
  const [own, english] = [read(path), read(original)];
  const sections = withAllTests(own, parts);
  const limits = path !== undefined && findLimits(path) !== undefined ? own.at(-1) : undefined;
  // Only the English handout marks its steps, for example as optional.
  const inEnglish = (step: Step): Step =>
    english.flatMap(({ steps }) => steps).find(({ id }) => id === step.id) ?? step;
  const included = new Included(setting);
  const inLab: LabSetting = { ...setting, starter, include: (file, name) => included.add(file, name) };
  const pages = sections.flatMap((section, i): HandoutPage[] => {
    const [first] = section.steps;
    const anchors = [
      anchorOf(section.title),
      ...anchorsIn(section.text),
      ...(section === limits ? [LIMITS_ANCHOR] : []),
    ];
    const render = (text: string, actions?: Action[]): ReturnType<typeof renderText> =>
      renderText(text, path ?? '', inLab, actions);
    if (first !== undefined)
      return section.steps.map((step) =>
        stepPage([step, inEnglish(step)], section, step === first ? anchors : [], handout, render),
      );
    const id =
      i === 0 ? 'overview' : anchorOf((own.length === english.length ? english : own)[i]?.title ?? '');
    if (i > 0 && section.text.trim() === '') return [];
    return [{ id, title: section.title || handout.title, anchors, ...render(section.text) }];
  });
  return { pages: [...pages, ...included.pages], linked: included.files };
}

function stepPage(
  [written, english]: readonly [Step, Step],
  section: Section,
  anchors: readonly string[],
  { parts, worked = [] }: Handout,
  render: (text: string, actions: Action[]) => { readonly html: string },
): HandoutPage {
  const { id, title, part, text, tests } = written;
  const actions: Action[] = [];
  const preface = render(section.text, actions).html.trim();
  const [html = '', whenDone] = text
    .replace(TEST_LIST, '')
    .replace(DESIGN_FOLD, (fold) => fold.replace('<details>', '<details class="design">'))
    .split(WHEN_DONE)
    .map((one) => render(one, actions).html);
  const design = DESIGN_FOLD.exec(text)?.[1];
  const question = questionIn(text);
  const points = parts
    .flatMap((one) => one.tests)
    .reduce((sum, test) => sum + (tests.includes(test.id) ? test.points : 0), 0);
  const step = {
    id,
    part,
    points,
    tests,
    preface,
    // The list of questions puts each one inside a link, which can't hold another control.
    question: question && render(question, []).html.replace(/<\/?(?:a|button)\b[^>]*>/g, ''),
    design: design && render(design, actions).html,
    whenDone,
    hasHints: /<details(?! class="design")/.test(html),
    isRequired: isRechecked({ ...written, text: english.text }),
    isOptional: isOptional(english),
    opensAt: worked.filter((one) => one.id === id).map(changedBy)[0],
  };
  return { id: `step-${id}`, title, anchors: [...anchors, ...anchorsIn(text)], html, actions, step };
}

function anchorsIn(text: string): string[] {
  return [...text.matchAll(/^#{3,6} +(.*)$/gm)].map(([, heading = '']) => anchorOf(heading));
}

/** A teacher's handout may not name every test. Each part's other tests get a step after those of the part. */
function withAllTests(sections: readonly Section[], parts: readonly Part[]): Section[] {
  const all = [...sections];
  for (const part of parts) {
    const tests = testsWithoutStep(
      all.flatMap(({ steps }) => steps),
      [part],
    );
    if (tests.length === 0) continue;
    const step: Step = { id: part.id, title: part.title, part: part.id, line: 0, text: '', tests };
    const at = all.findLastIndex(({ steps }) => steps.some((one) => one.part === part.id));
    const section = all[at];
    if (section === undefined) all.push({ title: part.title, text: '', steps: [step] });
    else all[at] = { ...section, steps: [...section.steps, step] };
  }
  return all;
}

/** The documents and source files that a handout links to. Their own links lead only to what the site has anyway. */
class Included {
  readonly pages: HandoutPage[] = [];
  readonly files: Record<string, string> = {};
  readonly #setting: Setting;

  constructor(setting: Setting) {
    this.#setting = setting;
  }

  add(path: string, declared = ''): Target | undefined {
    if (!existsSync(path)) return undefined;
    if (path.endsWith('.ts')) {
      // Two libraries may have a file of the same name.
      const file = `${LINKED_FOLDER}/${/(?<=\/)libs\/[\w-]+\/src\/.*/.exec(projectPath(path))?.[0] ?? basename(path)}`;
      this.files[file] = readFileSync(path, 'utf8');
      return { file, line: lineOfDeclaration(this.files[file], declared) };
    }
    if (!path.endsWith('.md')) return undefined;
    const name = basename(path).replace(/\..*/, '');
    const id = `about-${name === 'README' ? basename(dirname(path)) : name}`;
    if (!this.pages.some((page) => page.id === id)) {
      const [, title = name, text = ''] =
        /^(?:# +(.*)\n)?([^]*)/.exec(readDocument(path, this.#setting)) ?? [];
      const anchors = [...text.matchAll(/^#+ +(.*)$/gm)].map(([, heading = '']) => anchorOf(heading));
      this.pages.push({ id, title, anchors, ...renderText(text, path, this.#setting) });
    }
    return { route: `${this.#setting.route}/${id}` };
  }
}
