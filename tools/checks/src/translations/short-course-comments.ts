import { withComments } from '@lockstep/cli/labs/comments';
import { readSolution } from '@lockstep/cli/labs/stored';
import { readWithheldTranslations } from '@lockstep/cli/labs/withheld-translations';
import { CHINESE } from '@lockstep/cli/language/zh-cn';
import { workedSteps } from '@lockstep/handouts/worked-solution';
import { readStops } from '@lockstep/site';
import { join } from 'node:path';

/** Lists the comments in the short course's code whose Chinese is missing or left over. */
export function checkShortCourseComments(root: string): string[] {
  return readStops(join(root, 'docs/short-course.md')).flatMap(({ lab, step }) => {
    const folder = join(root, 'labs', lab);
    const { before = {} } = workedSteps(readSolution(folder)).find(({ id }) => id === step) ?? {};
    const comments = new Set<string>();
    for (const source of Object.values(before)) withComments(source, (text) => (comments.add(text), text));
    const translated = readWithheldTranslations(folder, 'comments', 'zh-CN');
    const missing = [...comments].filter((text) => !translated.has(text) && !CHINESE.texts.has(text));
    const leftOver = [...translated.keys()].filter((text) => !comments.has(text));
    const place = `labs/${lab}/steps/comments.zh-CN.json`;
    return [
      ...missing.map((text) => `missing    ${place}  ${JSON.stringify(text)}`),
      ...leftOver.map((text) => `left over  ${place}  ${JSON.stringify(text)}`),
    ];
  });
}
