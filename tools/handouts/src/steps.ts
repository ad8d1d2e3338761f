/* Finds the steps in a handout. The site, the terminal and the documents check all use this parser. */

/** A part of a lab, with its tests. */
export interface PartTests {
  readonly id: string;
  readonly tests: readonly { readonly id: string }[];
}

/** One step of a handout. */
export interface Step {
  /** The step's number, such as `7`, `8a` or `4.2`. Unnumbered steps count within their part: `0.1`, `0.2`. */
  readonly id: string;
  readonly title: string;
  /** The part that most tests of the step's section are in. A step may also have tests of another part. */
  readonly part: string;
  /** The line of the handout where the step begins. */
  readonly line: number;
  /** The step's Markdown, without its title. */
  readonly text: string;
  /** Empty if the step only prepares the next one. */
  readonly tests: readonly string[];
}

/** The text from one `#` or `##` heading to the next. */
export interface Section {
  readonly title: string;
  /** The Markdown between the heading and the first step. */
  readonly text: string;
  readonly steps: readonly Step[];
}

/** A teacher may paste pictures into a handout as text. Ours have about 50 KiB. */
export const HANDOUT_LIMIT = { mib: 4, name: 'the limit for a handout' } as const;

/** Marks a step that adds tests, but needs no new code. */
export const HARDER_FAULTS = '<!-- harder faults -->';

/** Marks a step of {@link HARDER_FAULTS} whose tests alone check some basic rules, so later steps run them again. */
export const EDGE_CASES = '<!-- edge cases -->';

/** Marks a step that later steps don't need. */
export const OPTIONAL = '<!-- optional -->';

/** The rest of the step says what the learner has achieved. The terminal prints it when the step passes. */
export const WHEN_DONE = '<!-- when done -->';

/** A step begins with `**7. Title.**`, or with `<!-- step: Title. Tests: … -->` if readers shouldn't see a number. */
const NUMBERED = /^\*\*(\d+[a-z]?(?:\.\d+)?)\. ([^]+?)\*\*/;
const UNNUMBERED = /^<!-- step: (?=.+-->)(.+?)(?:[.。].*)?-->/;
/** A list of tests, up to the end of its paragraph. */
const TEST_LIST = /(?:\bTests:|测试：)[^]*?(?:\n\s*\n|$)/g;

interface Block {
  readonly line: number;
  text: string;
}

/** Splits a handout into its sections and steps. Each test belongs to at most one step. */
export function sectionsOf(handout: string, parts: readonly PartTests[]): Section[] {
  const sections = blocksOf(handout);
  const all = sections.flatMap(([, ...blocks]) => blocks);
  const owners = parts.flatMap(({ id: part, tests }) =>
    tests.map(({ id }) => ({ id, part, block: ownerOf(id, all) })),
  );
  return sections.map(([head, ...blocks]) => {
    const [, title = '', text = head.text] = /^#{1,2} +([^\n]*)\n([^]*)/.exec(head.text) ?? [];
    const part = commonest(
      owners.filter(({ block }) => blocks.some((one) => one === block)).map((one) => one.part),
    );
    const steps = blocks.map((block, i): Step => {
      const tests = owners
        .filter((owner) => owner.block === block)
        .map(({ id }) => id)
        .sort((a, b) => positionOf(a, block) - positionOf(b, block));
      return { ...titled(block, `${part}.${i + 1}`), part, line: block.line, tests };
    });
    return { title: title.trim(), text, steps };
  });
}

/** Lists the steps of a handout, in order. */
export function stepsOf(handout: string, parts: readonly PartTests[]): Step[] {
  return sectionsOf(handout, parts).flatMap(({ steps }) => steps);
}

/** True if later steps need this step's code. */
export function isRequired({ text, tests }: Step): boolean {
  return tests.length > 0 && !text.includes(HARDER_FAULTS) && !text.includes(OPTIONAL);
}

/** True if a learner may skip this step. */
export function isOptional({ text }: Pick<Step, 'text'>): boolean {
  return text.includes(OPTIONAL);
}

/** True if a later step passes only while this step's tests still do. */
export function isRechecked(step: Step): boolean {
  return isRequired(step) || step.text.includes(EDGE_CASES);
}

/** Finds the steps that a number stands for. 4 means all of 4.1 and 4.2, but 8 means only 8a. */
export function findSteps<T extends Pick<Step, 'id'>>(steps: readonly T[], id: string | undefined): T[] {
  const named = (name = ''): T[] => steps.filter((step) => `${step.id}.`.startsWith(`${name}.`));
  return named(id).length > 0 ? named(id) : named(`${id}a`);
}

/** Finds a step by its number, or its first piece if it was split. */
export function findStep<T extends Pick<Step, 'id'>>(
  steps: readonly T[],
  id: string | undefined,
): T | undefined {
  return findSteps(steps, id)[0];
}

/** True if a list of numbers has this step, or a step that it was split from. */
export function includesStep(ids: readonly string[], id: string): boolean {
  const whole = id.replace(/\.\d+$/, '');
  return [id, whole, whole.replace(/(?<=\d)[a-z]$/, '')].some((one) => ids.includes(one));
}

/** Lists the tests that belong to none of the steps. */
export function testsWithoutStep(steps: readonly Step[], parts: readonly PartTests[]): string[] {
  const named = new Set(steps.flatMap(({ tests }) => tests));
  return parts.flatMap(({ tests }) => tests.map(({ id }) => id)).filter((id) => !named.has(id));
}

/** Returns, for each section, the block with its heading and then a block for each step. */
function blocksOf(handout: string): [Block, ...Block[]][] {
  const sections: [Block, ...Block[]][] = [];
  let isFenced = false;
  const lines = handout.replace(/^\uFEFF/, '').split(/\r\n?|\n/);
  for (const [i, text] of lines.entries()) {
    if (/^\s*(```|~~~)/.test(text)) isFenced = !isFenced;
    const block = { line: i + 1, text: '' };
    if (i === 0 || (!isFenced && /^#{1,2} /.test(text))) sections.push([block]);
    if (!isFenced && (NUMBERED.test(`${text}\n${lines[i + 1] ?? ''}`) || UNNUMBERED.test(text)))
      sections.at(-1)?.push({ ...block });
    const open = sections.at(-1)?.at(-1);
    if (open !== undefined) open.text += `${text}\n`;
  }
  return sections;
}

function commonest(items: readonly string[]): string {
  const countOf = (item: string): number => items.filter((one) => one === item).length;
  return items.toSorted((a, b) => countOf(b) - countOf(a))[0] ?? '';
}

/** A test belongs to the first step that lists it after "Tests:", or else to the last step that mentions it. */
function ownerOf(test: string, blocks: readonly Block[]): Block | undefined {
  const name = `\`${test}\``;
  return (
    blocks.find(({ text }) => text.match(TEST_LIST)?.some((list) => list.includes(name))) ??
    blocks.findLast(({ text }) => text.includes(name))
  );
}

function positionOf(test: string, { text }: Block): number {
  return text.indexOf(`\`${test}\``);
}

function titled({ text }: Block, unnumbered: string): Pick<Step, 'id' | 'title' | 'text'> {
  const [bold, id, words] = NUMBERED.exec(text) ?? [];
  if (bold === undefined || id === undefined || words === undefined) {
    const [comment = '', title = ''] = UNNUMBERED.exec(text) ?? [];
    return { id: unnumbered, title: title.trim(), text: text.slice(comment.length) };
  }
  const title = words.replace(/\s+/g, ' ').replace(/[.。]$/, '');
  const rest = text.slice(bold.length);
  // A title without a full stop is the start of the step's first sentence.
  return {
    id,
    title: title.replace(/[,，:：]$/, ''),
    text: /[.。]$/.test(words) ? rest.trimStart() : words + rest,
  };
}
