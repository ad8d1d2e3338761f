import { msg, pluralize, type Text } from '@lockstep/sentences';
import type { VNode } from 'preact';
import { isAbsent } from '../../formats/merge-rows.ts';
import type { Results, SubmissionResult, Times } from '../../formats/results.ts';
import type { Similarity } from '../../similarity/similarity.ts';
import { Distribution } from './distribution.tsx';
import { renderDocument } from './document.tsx';
import { HardestTests } from './hardest-tests.tsx';
import { HeldGrades } from './held-grades.tsx';
import { translate, renderInLanguage, type PageLocalizer, titlesOf } from './language.ts';
import { LARGE_CLASS } from './later.tsx';
import { bySuite } from './by-suite.ts';
import { Matrix } from './matrix.tsx';
import { SCRIPT } from './script.ts';
import { SimilarCode } from './similar-code.tsx';
import { SubmissionSection } from './submission.tsx';
import { Totals } from './totals.tsx';
import { describeRemedies } from '../../score/remedies.ts';

/**
 * Renders the class report as one page that works offline and in print.
 *
 * @param all the final number of submissions, while grading is still in progress.
 */
export function renderReport(
  results: Results,
  times?: Times,
  all?: number,
  localizer?: PageLocalizer,
  similarity?: Similarity,
): string {
  return renderInLanguage(localizer, () =>
    renderDocument(
      translate(msg`Lockstep report: ${titlesOf(results)}`),
      <Report results={results} times={times} all={all} similarity={similarity} />,
      { script: SCRIPT },
    ),
  );
}

interface ReportProps {
  readonly results: Results;
  readonly times: Times | undefined;
  readonly all: number | undefined;
  readonly similarity: Similarity | undefined;
}

function Report({ results, times, all, similarity }: ReportProps): VNode {
  const byName = { ...results, submissions: [...results.submissions].sort(compareNames) };
  const isLarge = results.submissions.length > LARGE_CLASS;
  return (
    <main class={isLarge ? 'large' : undefined}>
      <h1>{titlesOf(results)}</h1>
      <p class="soft">
        {translate(
          msg`${countSubmissions(results.submissions)}, graded with ${pluralize(results.seeds, 'seed')} per test`,
        )}
      </p>
      {describeRemedies(results).map((line) => (
        <p class="soft">{translate(line)}</p>
      ))}
      {all !== undefined && <SoFar done={results.submissions.length} all={all} />}
      <HeldGrades results={byName} />
      <Distribution earned={results.submissions.filter(hasRun)} />
      {results.labs.map((lab) => (
        <>
          <h2>{translate(results.labs.length > 1 ? msg`${lab.title}: hardest tests` : 'Hardest tests')}</h2>
          {bySuite(results, lab).map((suite) => (
            <HardestTests {...suite} />
          ))}
        </>
      ))}
      <h2>{translate('Students')}</h2>
      <p class="search" hidden>
        <input
          type="search"
          placeholder={translate('Find a student')}
          aria-label={translate('Find a student')}
        />
      </p>
      {results.labs.length > 1 && <Totals results={byName} />}
      {results.labs.map((lab) => (
        <>
          {results.labs.length > 1 && <h2>{translate(msg`${lab.title}: students`)}</h2>}
          {bySuite(byName, lab).map((suite) => (
            <Matrix {...suite} />
          ))}
        </>
      ))}
      {similarity && <SimilarCode results={results} similarity={similarity} />}
      <HowToRead results={results} sandboxLayers={times?.walls} />
      <div class="each">
        <h2>{translate('Details by submission')}</h2>
        <p class="soft">
          {translate('Keep this folder private. To show a student one failing run, run this here:')}{' '}
          <code>npx lockstep results answer --from . --student ID</code>
        </p>
        {isLarge && <p class="soft">{translate('Choose a student in the table.')}</p>}
        {byName.submissions.map((submission) => (
          <SubmissionSection results={results} submission={submission} isLater={isLarge} />
        ))}
      </div>
    </main>
  );
}

/** The mean, the hardest tests and the table's last row all count these submissions, even if their grades are held. */
function hasRun({ labs }: SubmissionResult): boolean {
  return labs.some(({ status }) => status === 'graded');
}

/** The roster adds a row for each student who has handed in nothing. */
function countSubmissions(rows: readonly SubmissionResult[]): Text {
  const absent = rows.filter(isAbsent).length;
  const present = pluralize(rows.length - absent, 'submission');
  return absent === 0 ? present : msg`${present} and ${pluralize(absent, 'student')} without one`;
}

interface HowToReadProps {
  readonly results: Results;
  readonly sandboxLayers: readonly string[] | undefined;
}

function HowToRead({ results, sandboxLayers }: HowToReadProps): VNode {
  const hidden = results.labs.flatMap(({ tests }) => tests.filter((test) => test.hidden === true)).length;
  return (
    <>
      <h2>{translate('How to read this')}</h2>
      <p class="soft">{explanationOf(results).map(translate).join(' ')}</p>
      {hidden > 0 && (
        <p class="soft">
          {translate(
            hidden === 1
              ? 'Students do not have the test marked “hidden”.'
              : msg`Students do not have the ${hidden} tests marked “hidden”.`,
          )}
        </p>
      )}
      {sandboxLayers !== undefined && <Sandbox layers={sandboxLayers} />}
    </>
  );
}

function explanationOf({
  submissions,
  seeds,
  hasSecretSeeds,
  lockstepVersion,
  nodeMajor,
  credit,
  untilDecided,
}: Results): Text[] {
  const used = pluralize(seeds, hasSecretSeeds ? 'secret seed' : 'seed');
  const tests = submissions.flatMap(({ labs }) => labs).flatMap((lab) => lab.tests);
  const hasLinks = !hasSecretSeeds || tests.some(({ failure }) => failure?.artefact ?? failure?.privateRun);

  return [
    msg`${countSubmissions(submissions)}, graded with ${used} per test on Node ${nodeMajor}.`,
    msg`The grader was Lockstep ${lockstepVersion}.`,
    CREDIT[credit],
    hasLinks
      ? 'A cell shows how many seeds passed and links to a failing run.'
      : 'A cell shows how many seeds passed.',
    '“–” means not implemented. “n/r” means that all runs passed but missed the situation under test.',
    ...(submissions.some(({ labs }) => labs.some(({ skippedTests }) => skippedTests !== undefined))
      ? ["“n/a” means that the test doesn't apply to this submission. Its other tests share the points."]
      : []),
    'The range next to a count is the 95 % confidence interval of the pass rate.',
    ...(submissions.some(hasTestOverride) ? ['“*” marks points that an override has set.'] : []),
    ...(untilDecided === true
      ? ['Each failed test stopped once more seeds could no longer change the score.']
      : []),
  ];
}

function hasTestOverride({ labs }: SubmissionResult): boolean {
  return labs.some(({ tests }) => tests.some(({ override }) => override !== undefined));
}

function SoFar({ done, all }: { readonly done: number; readonly all: number }): VNode {
  return (
    <div class="failure odd">
      <p>{translate(msg`${done} of ${all} submissions are graded so far. Reload this page to see more.`)}</p>
    </div>
  );
}

/** Sorts by family name, which comes last unless the name has a comma. */
function compareNames(one: SubmissionResult, other: SubmissionResult): number {
  const [a, b] = [one, other].map((row) => {
    const name = row.students?.[0]?.name ?? row.name;
    const family = name.includes(',') ? name : `${name.split(' ').at(-1) ?? ''} ${name}`;
    return family.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
  });
  return (a ?? '') < (b ?? '') ? -1 : (a ?? '') > (b ?? '') ? 1 : 0;
}

const CREDIT: Readonly<Record<Results['credit'], string>> = {
  'all-seeds': 'A test earns its points only if every seed passes.',
  share: 'A test earns points in proportion to its passing seeds.',
  'share-confident':
    "A test earns points by the lower bound of its pass rate's confidence interval, relative to the " +
    'bound for a perfect score.',
};

const SANDBOX_LAYERS: Readonly<Record<string, string>> = {
  limits: 'limits on memory, stack, files and core dumps',
  bubblewrap: 'separate namespaces: no network, no other processes, and only the program’s files',
  'other-user': 'a separate user without capabilities',
  'no-network': 'no network',
};

function Sandbox({ layers }: { readonly layers: readonly string[] }): VNode {
  const added = layers.map((layer) => `${layer} (${translate(SANDBOX_LAYERS[layer] ?? '')})`).join('; ');
  return (
    <p class="soft">
      {translate('Every process ran in the JavaScript sandbox and under Node’s permission flags.')}{' '}
      {translate(
        layers.length === 0
          ? 'This machine had no operating-system sandbox.'
          : msg`The operating system added ${added}.`,
      )}
    </p>
  );
}
