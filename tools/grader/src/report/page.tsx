import { visibleText } from '@lockstep/test-harness/trace';
import type { VNode } from 'preact';
import { identicalWork } from '../class/plain-code.ts';
import { hasWork } from '../output/merge-rows.ts';
import type { Results, SubmissionResult, Times } from '../results.ts';
import { Distribution } from './distribution.tsx';
import { renderDocument } from './document.tsx';
import { HardestTests } from './hardest-tests.tsx';
import { say, speaking, anchorOf, peopleOf, type PageSpeech } from './language.ts';
import { LARGE_CLASS } from './later.tsx';
import { Matrix } from './matrix.tsx';
import { SCRIPT } from './script.ts';
import { SubmissionSection } from './submission.tsx';

/**
 * The class's report: one page, readable from a file, in a browser or on paper.
 *
 * @param all submissions that there will be, while the class is still being graded.
 */
export function renderReport(results: Results, times?: Times, all?: number, speech?: PageSpeech): string {
  return speaking(speech, () =>
    renderDocument(
      say(`Lockstep report: ${titlesOf(results)}`),
      <Report results={results} times={times} all={all} />,
      { script: SCRIPT },
    ),
  );
}

function titlesOf({ labs }: Results): string {
  return labs.map((lab) => say(lab.title)).join(', ');
}

function Report({
  results,
  times,
  all,
}: {
  readonly results: Results;
  readonly times: Times | undefined;
  readonly all: number | undefined;
}): VNode {
  const ungraded = results.submissions
    .flatMap(({ status, name }) => (status === 'not-graded' ? name : []))
    .join(', ');
  const byName = { ...results, submissions: [...results.submissions].sort(compareNames) };
  const isLarge = results.submissions.length > LARGE_CLASS;
  return (
    <main class={isLarge ? 'large' : undefined}>
      <h1>{titlesOf(results)}</h1>
      <p class="soft">{say(`${results.submissions.length} submissions, ${results.seeds} seeds a test`)}</p>
      {all !== undefined && <SoFar done={results.submissions.length} all={all} />}
      {ungraded !== '' && (
        <div class="failure odd">
          <p>
            {say(`Not graded: ${visibleText(ungraded)}. Their rows say why. Fix the cause and grade again.`)}
          </p>
        </div>
      )}
      <Distribution earned={results.submissions.filter(hasWork)} />
      {results.labs.map((lab) => (
        <>
          <h2>{say(results.labs.length > 1 ? `${lab.title}: failed by most` : 'Failed by most')}</h2>
          <HardestTests results={results} lab={lab} />
        </>
      ))}
      {results.labs.map((lab, i) => (
        <>
          <h2>{say(results.labs.length > 1 ? `${lab.title}: students` : 'Students')}</h2>
          {i === 0 && (
            <p class="search" hidden>
              <input type="search" placeholder={say('Find a student')} aria-label={say('Find a student')} />
            </p>
          )}
          <Matrix results={byName} lab={lab} />
        </>
      ))}
      <IdenticalSources results={results} times={times} />
      <HowToRead results={results} walls={times?.walls} />
      <div class="each">
        <h2>{say('Submission by submission')}</h2>
        {isLarge && <p class="soft">{say('Choose a student in the table.')}</p>}
        {byName.submissions.map((submission) => (
          <SubmissionSection submission={submission} isLater={isLarge} />
        ))}
      </div>
    </main>
  );
}

interface HowToReadProps {
  readonly results: Results;
  readonly walls: readonly string[] | undefined;
}

function HowToRead({ results, walls }: HowToReadProps): VNode {
  const hidden = results.labs.flatMap(({ tests }) => tests.filter((test) => test.hidden === true)).length;
  return (
    <>
      <h2>{say('How to read this')}</h2>
      <p class="soft">{explanationOf(results).map(say).join(' ')}</p>
      {hidden > 0 && (
        <p class="soft">
          {say(
            `Students do not have ${hidden === 1 ? 'one of the tests' : `${hidden} of the tests`}, marked “hidden”.`,
          )}
        </p>
      )}
      {walls !== undefined && <Walls walls={walls} />}
    </>
  );
}

function explanationOf({
  submissions,
  seeds,
  hasSecretSeeds,
  nodeMajor,
  credit,
  untilDecided,
}: Results): string[] {
  const secret = hasSecretSeeds ? ' that the course keeps secret' : '';
  const link = hasSecretSeeds ? '' : ', and leads to the first one that did not';
  return [
    `${submissions.length} submissions, each test run with ${seeds} seeds${secret} on Node ${nodeMajor}.`,
    CREDIT[credit],
    `A cell shows how many seeds passed${link}; “–” is not implemented; “n/r”: all runs passed, but never came to ` +
      'what the test is about.',
    'The range beside a count is where the share of all seeds is, with 95 % confidence.',
    ...(untilDecided === true
      ? ['A test ended with the seeds among which the first one failed, for that decides its points.']
      : []),
  ];
}

function SoFar({ done, all }: { readonly done: number; readonly all: number }): VNode {
  return (
    <div class="failure odd">
      <p>{say(`${done} of ${all} submissions are graded so far. Load this page again to see more.`)}</p>
    </div>
  );
}

/** By the family name, as class lists are; it comes last unless there is a comma. */
function compareNames(one: SubmissionResult, other: SubmissionResult): number {
  const [a, b] = [one, other].map((row) => {
    const name = row.students?.[0]?.name ?? row.name;
    const family = name.includes(',') ? name : `${name.split(' ').at(-1) ?? ''} ${name}`;
    return family.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
  });
  return (a ?? '') < (b ?? '') ? -1 : (a ?? '') > (b ?? '') ? 1 : 0;
}

/** The same sources, handed in by several: a place to look. */
function IdenticalSources({
  results,
  times,
}: {
  readonly results: Results;
  readonly times: Times | undefined;
}): VNode | null {
  const same = identicalWork(results, times);
  if (same.length === 0) return null;
  return (
    <>
      <h2>{say('The same sources')}</h2>
      <p class="soft">
        {say(
          'Handed in by more than one. That may be a group, or a classmate’s help: look before you judge.',
        )}
      </p>
      <ul>
        {same.map(({ lab, submissions }) => (
          <li>
            {results.labs.length > 1 && <code>{lab} </code>}
            {submissions.map((row, i) => (
              <>
                {i > 0 && ', '}
                <a href={`#${anchorOf(row.name)}`}>{peopleOf(row) ?? visibleText(row.name)}</a>
              </>
            ))}
          </li>
        ))}
      </ul>
    </>
  );
}

const CREDIT: Readonly<Record<Results['credit'], string>> = {
  'all-seeds': 'A test gives its points when every seed passes.',
  share: 'A test gives the share of its points that is the share of seeds which pass.',
  'share-confident':
    'A test gives the share of its points that its passing seeds make certain (the lower end of the interval, as a ' +
    'part of that of a submission without fault).',
};

const WALLS: Readonly<Record<string, string>> = {
  limits: 'limits on memory, stack, files and cores',
  bubblewrap: 'namespaces of its own: no files but the program’s, no network, no other processes',
  'other-user': 'another user without any capability',
  'no-network': 'no network',
};

function Walls({ walls }: { readonly walls: readonly string[] }): VNode {
  return (
    <p class="soft">
      {say('Around every process: the hardened language and Node’s permissions, as always;')}{' '}
      {walls.length === 0
        ? say('of the operating system no wall stood on this machine.')
        : say(
            `of the operating system ${walls.map((wall) => `${wall} (${say(WALLS[wall] ?? '')})`).join('; ')}.`,
          )}
    </p>
  );
}
