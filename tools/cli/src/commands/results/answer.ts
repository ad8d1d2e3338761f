import { eitherOf, msg, type Text } from '@lockstep/sentences';
import {
  causeOf,
  findFailingRun,
  forTeacher,
  fullName,
  gradedReplay,
  hiddenNames,
  localOptions,
  type LabResult,
  type SubmissionResult,
  type TestResult,
} from '@lockstep/grader';
import { isSearch } from '@lockstep/grader/settings/search-plan';
import { pageOf } from '@lockstep/grader/publish/folder/failure-pages';
import { writeWhole } from '@lockstep/files';
import {
  DATA_RACE,
  describeCeiling,
  describeDeduction,
  describeRace,
  engine,
  safeFolderName,
  toJson,
} from '@lockstep/runs';
import { failureFileName, visibleText, type Failure } from '@lockstep/test-harness/trace';
import { renderRunPage, viewOfFailure } from '@lockstep/viewer';
import { basename, join } from 'node:path';
import { prepareGrading } from '../../grading/prepare.ts';
import { pageLanguageOptions } from '../../grading/page-language-options.ts';
import { withUsageErrors } from '../../grading/usage-errors.ts';
import { buildWorked } from '../../grading/worked-code.ts';
import { usableLabs } from '../../labs/choose.ts';
import { isStudentEdition } from '../../system/installation.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { shortPath } from '../../terminal/shell.ts';
import { readRows, type Rows } from './rows.ts';

/** The options of `lockstep results answer`. */
export interface AnswerOptions {
  readonly from: string;
  readonly student: string;
  readonly test?: string;
  readonly config?: string;
}

interface Failed {
  readonly name: string;
  readonly lab: LabResult;
  readonly test: TestResult;
  readonly failure: NonNullable<TestResult['failure']>;
  readonly isHidden: boolean;
}

/** Writes the page of one failing run for a student, and prints the command that replays it. */
export async function answer(io: Io, paths: readonly string[], options: AnswerOptions): Promise<number> {
  const rows = readRows(options.from, [options.student]);
  const row = onlyRow(rows, options.student);
  const all = failuresOf(rows, row);
  const races = options.test === undefined ? row.labs.flatMap((one) => costlyRace(io, one)) : [];
  for (const line of races) io.out(visibleText(line));
  if (races.length > 0 && all.length === 0) return EXIT.ok;
  // A student knows a hidden test only by its number.
  const [hidden] = [...hiddenNames(rows.results)].find(([, { id }]) => id === options.test) ?? [];
  const chosen = choose(row, all, hidden ?? options.test);
  const { lab, test, isHidden } = chosen;
  const failure = await runOf(rows, chosen, paths, options);
  const { seed } = failure;
  const shown = forStudent(io, failure, chosen, rows);
  const file = join(
    rows.folder.path,
    'answers',
    safeFolderName(row.name),
    failureFileName(shown.test.id, seed),
  );
  // A search also overrides some of the seed's choices, and only the file has those.
  const needsFile = isSearch(test.id);
  const command = needsFile
    ? `npx lockstep replay ${basename(file)} ${localOptions({ ...lab, below: {} })}`
    : gradedReplay(lab, test.id, seed, failure.traceHash);
  const print = (text: Text): void => io.out(visibleText(localize(io, text)));
  io.out(
    visibleText(`${fullName(row)}, ${test.id}: ${causeOf(chosen.failure, (text) => localize(io, text))}`),
  );
  for (const one of lab.deductions ?? []) if (one.test === test.id) print(describeDeduction(one));
  const view = viewOfFailure(shown, isHidden ? [] : [{ name: 'Replay it', command }]);
  writeWhole(
    pageOf(file),
    await renderRunPage(pageLanguageOptions(io).localizer?.localizeRun(view) ?? view),
    {
      isPrivate: true,
    },
  );
  if (needsFile) writeWhole(file, toJson(shown), { isPrivate: true });
  print(msg`Send the student: ${[pageOf(file), ...(needsFile ? [file] : [])].map(shortPath).join(', ')}`);
  if (isHidden)
    print(
      "The student doesn't have this hidden test, and can't replay it. The page shows its events, but not its code.",
    );
  else {
    print('The student can replay the run on the graded code with:');
    io.out(`  ${command}`);
    for (const id of lab.below === undefined ? Object.keys(failure.layers) : []) {
      print(
        msg`This run used our ${id}. If your course doesn't include it, the student can't repeat the run, and
            has only the page.`,
      );
      print(
        msg`"course --update --reference ${id}" includes it, but gives all students our compiled solution.`,
      );
    }
  }
  const others = all.filter((one) => one !== chosen).map((one) => one.test.id);
  if (others.length > 0) print(msg`For another failure, add --test with one of: ${others.join(', ')}`);
  return EXIT.ok;
}

/** Describes the data race that caps a lab. It costs points without failing a test. */
function costlyRace(io: Io, { ceiling, raceCheck }: LabResult): string[] {
  const race = raceCheck?.races[0];
  if (race === undefined || ceiling?.property !== DATA_RACE) return [];
  return [
    localize(io, describeCeiling(ceiling)),
    ...describeRace(race, (text) => localize(io, text)).split('\n'),
  ];
}

/** A page shows a student's code, so we mustn't choose between a student's submissions. */
function onlyRow({ results: { submissions } }: Rows, student: string): SubmissionResult {
  const row = submissions.length === 1 ? submissions[0] : submissions.find(({ name }) => name === student);
  if (row !== undefined) return row;
  throw new UsageError(
    msg`"${student}" could be ${eitherOf(submissions.map(fullName))}. Use the submission's name.`,
  );
}

/** Lists the tests with a failing run. Public tests come first, and among them the one that cost the most. */
function failuresOf({ results }: Rows, { name, labs }: SubmissionResult): Failed[] {
  const hidden = results.labs.flatMap(({ tests }) => tests).flatMap((test) => (test.hidden ? test.id : []));
  const costOf = ({ lab: { ceiling, deductions, points }, test }: Failed): number =>
    test.possible -
    test.points +
    (deductions?.find((one) => one.test === test.id)?.points ?? 0) +
    (ceiling?.test === test.id ? ceiling.before - points : 0);
  return labs
    .flatMap((lab) =>
      lab.tests.flatMap((test) =>
        test.failure === undefined || test.failed === 0
          ? []
          : { name, lab, test, failure: forTeacher(test.failure), isHidden: hidden.includes(test.id) },
      ),
    )
    .sort((a, b) => Number(a.isHidden) - Number(b.isHidden) || costOf(b) - costOf(a));
}

function choose(row: SubmissionResult, all: readonly Failed[], wanted: string | undefined): Failed {
  const chosen = all.find(({ test }) => wanted === undefined || `/${test.id}`.endsWith(`/${wanted}`));
  if (chosen !== undefined) return chosen;
  throw new UsageError(
    all.length === 0 || wanted === undefined
      ? msg`${fullName(row)} has no failing run. Their page from "results export pages" explains their points.`
      : msg`${fullName(row)} has no failing run of ${wanted}. Choose one of:
          ${all.map(({ test }) => test.id).join(', ')}`,
  );
}

async function runOf(
  { folder, results }: Rows,
  { name, lab, test, failure: { artefact } }: Failed,
  paths: readonly string[],
  { config }: AnswerOptions,
): Promise<Failure> {
  const failure = artefact === undefined ? undefined : folder.earlierFailure(artefact);
  if (failure !== undefined) return failure;
  if (paths.length === 0 || (config === undefined && results.hasSecretSeeds))
    throw new UsageError(
      msg`The results have no file for this run. To repeat it, add the submissions and the settings that
        you graded with, as in "submissions --config grading.yaml".`,
    );
  const labs = await usableLabs();
  const options = {
    out: folder.path,
    student: [name],
    seeds: results.seeds,
    lab: results.labs.map(({ id }) => id),
    ...(lab.below && { below: 'own' as const }),
    ...(config !== undefined && { config }),
  };
  const wanted = { name, lab, test: test.id, buildWorked: isStudentEdition() ? undefined : buildWorked };
  return withUsageErrors(async () => {
    const { list, grading } = await prepareGrading(paths, labs, folder, options);
    return findFailingRun(engine, labs, list.submissions, grading, folder, wanted);
  });
}

/** Removes the teacher's paths, and a hidden test's name, description and lines. */
function forStudent(io: Io, failure: Failure, { lab, test }: Failed, { results }: Rows): Failure {
  const hidden = hiddenNames(results).get(test.id);
  const { stack: _, ...verdict } = failure.verdict;
  const layers = Object.entries(failure.layers).map(([id, layer]) => [
    id,
    layer.path === undefined ? layer : { ...layer, path: `work/${lab.standIns?.[id] ?? id}` },
  ]);
  return {
    ...failure,
    source: { kind: 'folder', path: `work/${failure.lab}` },
    layers: Object.fromEntries(layers),
    suites: [],
    ...(hidden && {
      verdict,
      test: { ...failure.test, id: hidden.id, title: localize(io, hidden.title), about: '' },
    }),
  };
}
