import type { LabSummary } from '@lockstep/site/formats';

/**
 * Reads the facts on a lab's card from the English documents, so that the two can't disagree.
 *
 * @param handout its table has the rows `time` and `prerequisites`. A link to one section doesn't require that lab.
 * @param course the course page. A lab that it links to only outside its table is optional.
 */
export function labFacts(
  id: string,
  handout: string,
  course: string,
): Pick<LabSummary, 'hours' | 'prerequisites' | 'isOptional'> {
  const [, hours] = /^\| time \| about (\d+) hours/m.exec(handout) ?? [];
  const [needs = ''] = /^\| prerequisites \|.*/m.exec(handout) ?? [];
  const mentions = course.split('\n').filter((line) => line.includes(`/labs/${id}/README.md`));
  return {
    ...(hours === undefined ? {} : { hours: Number(hours) }),
    prerequisites: [...needs.matchAll(/\(\.\.\/([\w-]+)\/README\.md\)/g)].map(([, lab = '']) => lab),
    isOptional: mentions.length > 0 && !mentions.some((line) => line.startsWith('|')),
  };
}
