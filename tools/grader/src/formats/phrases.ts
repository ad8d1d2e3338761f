/*
 * In memory, the texts in results are messages that can be translated. A file has their English, and one table with
 * the phrase behind each. The table is made from the texts that are written, so it never reveals more than they do.
 */
import { withPhrase, type Phrase, type Text } from '@lockstep/sentences';
import { phraseSchema } from '@lockstep/test-harness/trace';

import type { LabResult, Results, StoredResults, SubmissionResult } from './results.ts';

type Convert = (text: Text) => Text;

/** Converts results to the contents of `results.json`. */
export function toStoredResults(results: Results): StoredResults {
  const table = new Map<string, Phrase>();
  const english = mapTexts(results, (text) => {
    if (typeof text !== 'string') table.set(String(text), text);
    return String(text);
  });
  // A text whose phrase is too large stays English, because the reader would reject the whole file.
  const phrases = [...table].flatMap(([text, sentence]) => {
    const { data: phrase } = phraseSchema.safeParse(JSON.parse(JSON.stringify(sentence)));
    return phrase === undefined ? [] : { text, phrase };
  });
  return phrases.length === 0 ? english : { ...english, phrases };
}

/** Reverses {@link toStoredResults}. A text without a phrase stays a string. */
export function fromStoredResults({ phrases = [], ...results }: StoredResults): Results {
  const table = new Map(phrases.map(({ text, phrase }) => [text, withPhrase(text, phrase)]));
  return mapTexts(results, (text) => table.get(String(text)) ?? text);
}

/** Returns a row whose texts are all English strings, for a file or a stream that has no table of phrases. */
export function rowInEnglish(row: SubmissionResult): SubmissionResult {
  return mapRowTexts(row, String);
}

/** Visits each field whose schema is `textSchema`. */
function mapTexts(results: Results, convert: Convert): Results {
  const { submissions, leavers, similarity } = results;
  return {
    ...results,
    submissions: submissions.map((row) => mapRowTexts(row, convert)),
    ...(leavers && { leavers: leavers.map((row) => mapRowTexts(row, convert)) }),
    ...(similarity && { similarity: similarity.map((lab) => ({ ...lab, known: lab.known.map(convert) })) }),
  };
}

function mapRowTexts(row: SubmissionResult, convert: Convert): SubmissionResult {
  const { holds, notes, routineNotes, labs, members } = row;
  return {
    ...row,
    ...(holds && {
      holds: holds.map((hold) => ({ ...hold, text: convert(hold.text), advice: convert(hold.advice) })),
    }),
    ...(notes && { notes: notes.map(convert) }),
    ...(routineNotes && { routineNotes: routineNotes.map(convert) }),
    labs: labs.map((lab) => mapLabTexts(lab, convert)),
    ...(members && { members: members.map((member) => mapRowTexts(member, convert)) }),
  };
}

function mapLabTexts(lab: LabResult, convert: Convert): LabResult {
  const { reason, tests, skippedTests, warnings } = lab;
  return {
    ...lab,
    ...(reason !== undefined && { reason: convert(reason) }),
    tests: tests.map((test) => (test.note === undefined ? test : { ...test, note: convert(test.note) })),
    ...(skippedTests && {
      skippedTests: skippedTests.map((test) => ({ ...test, reason: convert(test.reason) })),
    }),
    ...(warnings && { warnings: warnings.map(convert) }),
    ...(lab.raceCheck?.problem && {
      raceCheck: { ...lab.raceCheck, problem: convert(lab.raceCheck.problem) },
    }),
  };
}
