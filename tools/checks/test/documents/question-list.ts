/* Writes the list in the guide's page of questions, from the handouts. */
import { readStops } from '@lockstep/site';
import { questionIn } from '@lockstep/handouts/question';
import { stepsOf } from '@lockstep/handouts/steps';
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { questionFolder } from '../../../cli/src/labs/question-path.ts';

const ROOT = join(import.meta.dirname, '../../../..');

/** The page's introduction is written by hand, and ends with this line. */
const MARKER =
  '<!-- The rest is generated from the handouts: UPDATE_DOCS=1 npx vitest run questions.test -->';

/** What differs between the guide's languages. */
export const GUIDES = [
  { folder: 'docs', handout: 'README.md', option: '', period: '.', atStop: ' (Also in the short course.)' },
  {
    folder: 'docs/zh-CN',
    handout: 'README.zh-CN.md',
    option: ' --lang zh-CN',
    period: '。',
    atStop: '（短课程中也有。）',
  },
] as const;

type Guide = (typeof GUIDES)[number];

/** Returns the page with an up-to-date list. The labs have the order and the names that the course page gives them. */
export function withQuestionList(page: string, guide: Guide): string {
  const course = readFileSync(join(ROOT, guide.folder, 'course.md'), 'utf8');
  // The optional labs follow the table.
  const [listing = ''] = /^\| 1\. \[[^]*?^## /m.exec(course) ?? [];
  const labs = [...listing.matchAll(/\[([^\]]+)\]\([./]+labs\/([\w-]+)\//g)];
  const [introduction = ''] = page.split(MARKER);
  const sections = labs.flatMap(([, title = '', lab = '']) => sectionOf(lab, title, guide));
  return [`${introduction}${MARKER}\n`, ...sections].join('\n');
}

function sectionOf(
  lab: string,
  labTitle: string,
  { folder, handout, option, period, atStop }: Guide,
): string[] {
  const path = `labs/${lab}/${handout}`;
  const stop = readStops(join(ROOT, folder, 'short-course.md')).find((one) => one.lab === lab);
  const entries = stepsOf(readFileSync(join(ROOT, path), 'utf8'), []).flatMap(({ id, title, text }) => {
    const question = questionIn(text);
    if (question === undefined) return [];
    // Without a folder, `new` would put our solution into the one that is meant for the learner's own.
    const command = `npx lockstep new ${lab} work/${questionFolder(lab, id)} --step ${id}${option}`;
    return `- **${id}. ${title}${period}** ${question}${id === stop?.step ? atStop : ''}\n\n  \`${command}\`\n`;
  });
  return entries.length === 0 ? [] : [`## [${labTitle}](${posix.relative(folder, path)})\n`, ...entries];
}
