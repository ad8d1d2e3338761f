import { msg, type Text } from '@lockstep/sentences';
import type { Sources } from '@lockstep/test-harness/load';
import {
  isOtherEntry,
  isOtherSource,
  LANGUAGE_FILES,
  type Dialect,
  type ExtraPart,
  type LabInfo,
  type Language,
  type PartInfo,
  type Row,
  type TestInfo,
} from '@lockstep/test-harness/runner';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { z } from 'zod';
import type { adviceSchema } from '../points/schemas.ts';
import { demandsMissedBy, isAvoidable } from '../points/situations.ts';
import { testsOf } from './implementation.ts';

/** Reports whether a submission is in a language other than TypeScript. */
export function isInOtherLanguage({ files }: Sources): boolean {
  return files.keys().some(isOtherSource);
}

/** Reports whether a folder is one student's work in Go: a repository, its `src`, or the package of a lab. */
export function isGoWorkFolder(folder: string): boolean {
  const namesIn = (place: string): string[] => {
    try {
      return readdirSync(join(folder, place));
    } catch {
      return [];
    }
  };
  const names = namesIn('.');
  // Most callers ask about a folder that doesn't exist, and each failed read costs an exception.
  if (names.length === 0) return false;
  const { parents, packages } = LANGUAGE_FILES;
  const places = parents.flatMap((parent) => packages.map((name) => join(parent, name)));
  return names.some(isOtherEntry) || places.flatMap(namesIn).some(isOtherSource);
}

/** Returns the language of a submission, unless that is TypeScript. Its package is loaded only now. */
export async function languageOf(sources: Sources): Promise<Language | undefined> {
  return isInOtherLanguage(sources) ? otherLanguage() : undefined;
}

/** Loads the one language besides TypeScript. */
export async function otherLanguage(): Promise<Language> {
  return (await import('@lockstep/go')).go;
}

/**
 * Adapts a lab to a submission in another language. Skipped tests leave their points to the other tests of their part,
 * and an empty part leaves its points to the other parts. So the total is the same in every language.
 *
 * @param isAdded true for a test that isn't one of the lab's own. Such a test is never skipped.
 * @param choose applies a teacher's settings to the parts of a language that has its own.
 */
export function adaptLabToDialect(
  lab: LabInfo,
  language: Language,
  dialect: Dialect,
  isAdded: (test: string) => boolean,
  choose = (parts: readonly PartInfo[]): readonly PartInfo[] => parts,
): LabInfo {
  const own = language.partsOf?.(lab, dialect);
  if (own !== undefined) return { ...withParts(lab, choose(own), isAdded), dialect };
  // The other situations cost no points or vary with the seed, and more seeds are expensive.
  const required = (test: TestInfo): TestInfo['situations'] =>
    Object.fromEntries(
      Object.entries(language.seesSituations(test.id, dialect) ? test.situations : {}).filter(
        ([name, rule]) => rule === 'always' && !isAvoidable(test, name),
      ),
    );
  // The table still names these if no run reaches them.
  const avoidable = (test: TestInfo): readonly string[] =>
    language.seesSituations(test.id, dialect) ? (test.avoidable ?? []) : [];
  // Another script checks no costs, so it has no points to divide.
  const described = (test: TestInfo): TestInfo => {
    const [text, { general: _, ...plain }] = [language.textOf?.(test.id, dialect), test];
    return text === undefined ? test : { ...plain, ...text };
  };
  const kept = (tests: readonly TestInfo[]): TestInfo[] =>
    tests
      .filter(({ id }) => isAdded(id) || language.whySkipped(id, dialect) === undefined)
      .map((test) =>
        isAdded(test.id)
          ? test
          : { ...described(test), situations: required(test), avoidable: avoidable(test) },
      );
  const left = lab.parts.filter(({ tests }) => kept(tests).length > 0);
  const total = (parts: readonly PartInfo[]): number => pointsOf(parts.flatMap(({ tests }) => tests));
  const parts = left.map((part) => {
    const tests = kept(part.tests);
    const factor = (pointsOf(part.tests) / pointsOf(tests)) * (total(lab.parts) / total(left));
    return {
      ...part,
      tests: tests.map((test) => ({ ...test, points: test.points && test.points * factor })),
    };
  });
  const searched = lab.searched === undefined ? {} : { searched: kept(lab.searched) };
  const skipped = [...testsOf(lab), ...lab.scenarios, ...(lab.searched ?? [])].flatMap(({ id }) => {
    const reason = isAdded(id) ? undefined : language.whySkipped(id, dialect);
    return reason === undefined ? [] : [{ id, reason }];
  });
  const extra = language.extraPartOf?.(lab, dialect.edition);
  const all = extra === undefined ? parts : withExtra(parts, choose([extra.part])[0], extra, lab);
  return { ...lab, ...searched, dialect, skipped, parts: all, scenarios: kept(lab.scenarios) };
}

/** The lab's total already includes the points of the extra part, so the other parts give them back. */
function withExtra(
  parts: PartInfo[],
  chosen: PartInfo | undefined,
  { before }: ExtraPart,
  { course }: LabInfo,
): PartInfo[] {
  const all = parts.flatMap(({ tests }) => tests);
  if (chosen === undefined || all.some(({ id }) => id === chosen.tests[0]?.id)) return parts;
  const [at, points] = [parts.findIndex(({ id }) => id === before), pointsOf(chosen.tests)];
  if (points === 0) return at < 0 ? parts : parts.toSpliced(at, 0, chosen);
  // An assignment for the extra part alone adds its points to the lab's.
  const added = chosen.tests.reduce((sum, { id }) => sum + (course?.points[id] ?? 0), 0);
  const factor = 1 - (points - added) / pointsOf(all);
  return parts
    .map((part): PartInfo => ({
      ...part,
      tests: part.tests.map((test) => ({ ...test, points: test.points * factor })),
    }))
    .toSpliced(at < 0 ? parts.length : at, 0, chosen);
}

/** Added tests are scripts for the TypeScript lab, so they can't run beside other parts. */
function withParts(whole: LabInfo, parts: readonly PartInfo[], isAdded: (test: string) => boolean): LabInfo {
  const { firstSteps: _, ...lab } = whole;
  const reason = 'In Go, this lab has its own tests, and takes no extra suites and no search.';
  const skipped = testsOf(lab).flatMap(({ id }) => (isAdded(id) ? [{ id, reason }] : []));
  return { ...lab, parts, skipped, scenarios: [], searched: [] };
}

function pointsOf(tests: readonly TestInfo[]): number {
  return tests.reduce((sum, { points }) => sum + points, 0);
}

/** The heading of a list of advice. */
export const ADVICE_TITLE = 'Advice, which costs no points:';

type Advice = z.infer<typeof adviceSchema>;

/** Lists the demands that each test's runs missed, with the first such run. */
export function listAdvice(
  rows: readonly Row[],
  showsSeed: (test: string) => boolean,
  language?: Pick<Language, 'adviceFor'>,
): Advice[] {
  const missed = rows.flatMap((row) =>
    row.verdict.status === 'pass' ? demandsMissedBy(row).map((property) => ({ ...row, property })) : [],
  );
  return missed.flatMap((first) => {
    const { test, property } = first;
    const own = missed.filter((other) => other.test === test && other.property === property);
    if (own[0] !== first) return [];
    const sentence = language?.adviceFor?.(test, property);
    const seed = showsSeed(test) ? { seed: first.seed } : {};
    return { test, property, runs: own.length, ...seed, ...(sentence === undefined ? {} : { sentence }) };
  });
}

/** Keeps the advice that says what to change, and each sentence only once. */
export function usefulAdvice(advice: readonly Advice[] = []): Advice[] {
  return advice.filter(
    (one) => one.sentence !== undefined && one === advice.find(({ sentence }) => sentence === one.sentence),
  );
}

/** Formats one line of a list of advice. */
export function describeAdvice(
  { test, property, seed, sentence }: Advice,
  translate: (text: Text) => string,
): string {
  const prefix = seed === undefined ? `${test}: ` : translate(msg`${test}, seed ${seed}: `);
  return `${prefix}${translate(sentence ?? property)}`;
}

/** Returns a sentence for each reason why tests were skipped. */
export function describeSkipped(skipped: NonNullable<LabInfo['skipped']>): Text[] {
  return [...Map.groupBy(skipped, ({ reason }) => String(reason))].map(([english, tests]) => {
    const ids = tests.map(({ id }) => id);
    return msg`Skipped ${ids.join(', ')}. ${tests[0]?.reason ?? english}`;
  });
}
