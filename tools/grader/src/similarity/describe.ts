import { msg, pluralize, type Text } from '@lockstep/sentences';
import type { Coverage } from '../formats/results.ts';
import type { SimilarPair } from './similarity.ts';

const GAPS: Readonly<Record<Coverage['gaps'][number]['reason'], string>> = {
  'not-selected': "Not compared, because they aren't in these results",
  missing: 'Not compared, because the lab is missing',
  unreadable: 'Not compared, because no code for this lab was read',
  'not-stored': 'Not compared until you grade the whole class again',
  given: 'Not compared, because there is little besides starter or ignored code',
  'too-short': 'Checked only for identical code, because they are too short',
  'too-complex': 'Not fully compared, because a file is too complex',
  common: 'Not fully compared, because much of their code is common in the class',
  alone: 'Not compared with classmates, because none has enough code in that language',
  'known-unusable': 'Not used, because they have too little code for this lab and language',
};

/** Translates and joins the parts of a sentence. */
export interface Wording {
  readonly translate: (text: Text) => string;
  readonly list: (names: readonly string[]) => string;
}

/** Says what was compared in a lab, and then what wasn't. */
export function describeCoverage(coverage: Coverage, { translate, list }: Wording): string[] {
  const { compared, known, givenPercent, commonPercent, gaps } = coverage;
  const others = pluralize(known.length, 'known solution');
  const done = [
    msg`Compared ${pluralize(compared.length, 'submission')} and ${others}.`,
    msg`Left out ${givenPercent} % of the code as starter or ignored code, and ${commonPercent} % as common.`,
  ];
  return [
    ...(compared.length === 0 ? ['No submission could be searched for similar code.'] : done).map(translate),
    ...gaps.map(({ reason, names }) => translate(msg`${GAPS[reason]}: `) + list(names)),
  ];
}

/** Names every member of a group, and says what they share. */
export function describeGroup(
  pairs: readonly [SimilarPair, ...SimilarPair[]],
  { translate, list }: Wording,
): string {
  const students = new Set(
    pairs.flatMap(({ submission, other, isKnown }) => (isKnown ? submission : [submission, String(other)])),
  );
  const known = new Set(pairs.flatMap(({ other, isKnown }) => (isKnown ? translate(other) : [])));
  const all = [...[...students].sort(new Intl.Collator('en', { numeric: true }).compare), ...known];
  const [first, last] = [list(all.slice(0, -1)), list(all.slice(-1))];
  const [{ file }] = pairs;
  if (file !== undefined) return translate(msg`${first} and ${last} have an identical file, ${file}`);
  const [most, least] = [pairs[0], pairs.at(-1)].map((pair) => Math.round((pair?.share ?? 0) * 100));
  return translate(msg`${first} and ${last} share ${least === most ? `${most}` : `${least}–${most}`} %`);
}
