import { joinTexts, msg, type Text } from '@lockstep/sentences';
import { safeFolderName } from '@lockstep/runs';
import { visibleLines, visibleText } from '@lockstep/test-harness/trace';
import { strToU8, zipSync } from 'fflate/browser';
import type { VNode } from 'preact';
import { GradingError } from '../../formats/grading-error.ts';
import { hasNotRun } from '../report/cause.ts';
import { renderDocument } from '../report/document.tsx';
import {
  describeCommit,
  describeCost,
  describeDue,
  describeHandedIn,
  outOf,
  translate,
  renderInLanguage,
  formatPoints,
  titlesOf,
  type PageLocalizer,
} from '../report/language.ts';
import { LabRemarks } from '../report/lab-remarks.tsx';
import type { Results, SubmissionResult, Times } from '../../formats/results.ts';
import { canvasUpload, EPOCH, feedbackAs, PAGE } from '../../platforms/canvas/export-pages.ts';
import type { ExportedFile, ExportInput } from './export-input.ts';
import { isHeld, notesOnHeld } from './held.ts';
import { isFromMoodle, moodleNameOf } from '../../platforms/moodle/export-pages.ts';
import { summaryOf } from './summary.ts';
import { explain, explanationOf, remarksOn, reportedTests, type ReportedTest } from './one-row.ts';
import { describeRemedies } from '../../score/remedies.ts';
import { localCommand, OTHER_SEEDS } from './local-commands.ts';

/**
 * Makes a zip with a page for each student, named so that the platform can match it. Canvas imports the zip as
 * comments, Moodle as feedback files. A held grade gets no page.
 */
export function toStudentPages({
  results,
  times,
  localizer,
  wholeClass = results,
}: ExportInput): ExportedFile {
  const files = new Map<string, Uint8Array>();
  const byHand: string[] = [];
  const isForMoodle = isFromMoodle(wholeClass);
  for (const row of results.submissions.filter((one) => !isHeld(one))) {
    const html = renderStudentPage(results, row, localizer, times);
    const upload = canvasUpload(row);
    const lines =
      upload === undefined
        ? []
        : renderInLanguage(localizer, () => renderText(results, row, times)).split('\n');
    const feedback = upload === undefined ? undefined : feedbackAs(upload, { html, lines });
    const name = isForMoodle
      ? moodleNameOf(row, wholeClass)
      : (row.exportName ?? `${fileNameOf(row.name)}.html`);
    if (upload === undefined && name !== undefined) files.set(pageName(name), strToU8(html));
    else if (upload !== undefined && feedback !== undefined && !/_(text|link)\.html$/.test(upload))
      files.set(upload, feedback);
    else {
      files.set(byHandPage(row.name), strToU8(html));
      byHand.push(row.name);
    }
  }
  // The platform gives a group's page to every member, and they mustn't read each other's points.
  const members = results.submissions.flatMap((row) => row.members ?? []).filter((one) => !isHeld(one));
  const ids = members.map(({ name, students }) => students?.[0]?.id ?? name);
  for (const [i, member] of members.entries())
    files.set(byHandPage(`member-${ids[i]}`), strToU8(renderStudentPage(results, member, localizer, times)));
  if (files.size === 0)
    throw new GradingError(joinTexts(['There is no page to write.', ...notesOnHeld(results)], '\n'));
  const ofMembers = msg`These group members have their own points, and a page in by-hand: ${ids.join(', ')}.`;
  const note = isForMoodle
    ? msg`Moodle can't match a page to ${byHand.join(', ')}. Their pages are in the folder by-hand. Add them as
        feedback files.`
    : msg`Canvas can't attach a readable page to the uploads of ${byHand.join(', ')}. Their pages are in the
        folder by-hand. Add them as comments in SpeedGrader.`;
  return {
    content: zipSync(Object.fromEntries(files), { mtime: EPOCH }),
    notes: [...(byHand.length === 0 ? [] : [note]), ...(members.length === 0 ? [] : [ofMembers])],
  };
}

/** Canvas and Moodle ignore a file without numbers between underscores. */
function byHandPage(name: string): string {
  return `by-hand/${fileNameOf(name).replaceAll('_', '-')}.html`;
}

/** A zip can hold any script, and the teacher must see whose page it is. */
function fileNameOf(name: string): string {
  const safe = safeFolderName(name);
  if (safe === name) return name;
  // Keep the hash, which tells apart names that differ only in punctuation.
  const readable = name.replace(/[^\p{L}\p{M}\p{N}_-]+/gu, '-').replace(/^-+|-+$/g, '') || 'submission';
  return `${readable.replace(/(?<=^.{50}).+/u, '')}${safe.slice(safe.lastIndexOf('-'))}`;
}

/** The page goes inside a submitted folder, or takes the name of a submitted file. */
function pageName(exportName: string): string {
  const isFolder = exportName.endsWith('/');
  return isFolder ? `${exportName}${PAGE}` : `${exportName.replace(/(\.(tar|ts))?\.\w{1,5}$/i, '')}.html`;
}

/** The content of a student's page as plain text. */
function renderText(results: Results, row: SubmissionResult, times: Times | undefined): string {
  const tests = reportedTests(results, row).flatMap((test) => {
    if (test.result === undefined) return [];
    const local = localCommand(row, test);
    const details = [
      test.result.status === 'pass' ? '' : test.id,
      ...explain(row, test).split('\n'),
      ...(local === undefined ? [] : [`${translate(msg`${local.purpose}: `)}${local.command}`]),
    ];
    return [
      `${translate(msg`${test.title}: `)}${outOf(formatPoints(test.possible), formatPoints(test.points))}`,
      ...details.flatMap((line) => (line === '' ? [] : [`    ${line}`])),
    ];
  });
  const title = titlesOf(results);
  return [
    title,
    ...summaryOf(row).split('\n'),
    ...factsOf(results, row, times).map(translate),
    '',
    ...tests,
    ...row.labs.flatMap(remarksOn),
  ]
    .map((line) => visibleText(line))
    .join('\n');
}

/** Says what was graded, and how. After a correction, only `times` has the right file. */
function factsOf(results: Results, row: SubmissionResult, times: Times | undefined): Text[] {
  const place = times?.submissions.find(({ name }) => name === row.name)?.place;
  const tests = row.labs.flatMap((lab) => lab.tests);
  const upload = place?.split(/[\\/]/).at(-1) ?? row.exportName ?? (tests.length > 0 ? row.name : undefined);
  // A group's upload has the name and the id of the member who handed it in.
  const isGroup = (results.submissions.find(({ name }) => name === row.name)?.students?.length ?? 0) > 1;
  return [
    ...(upload === undefined || isGroup ? [] : [msg`Graded upload: ${upload}`]),
    ...describeCommit(row),
    ...describeHandedIn(row, results),
    ...describeDue(results),
    ...describeRemedies(results),
    ...(tests.some(({ status }) => status === 'fail') ? [OTHER_SEEDS] : []),
  ];
}

/** Renders one student's page. It leaves out the teacher's notes, which may mention other students. */
export function renderStudentPage(
  results: Results,
  row: SubmissionResult,
  localizer?: PageLocalizer,
  times?: Times,
): string {
  return renderInLanguage(localizer, () => {
    const title = titlesOf(results);
    return renderDocument(title, <StudentPage results={results} row={row} title={title} times={times} />);
  });
}

interface Props {
  readonly results: Results;
  readonly row: SubmissionResult;
  readonly title: string;
  readonly times: Times | undefined;
}

function StudentPage({ results, row, title, times }: Props): VNode {
  const [student, ...mates] = row.students ?? [];
  const who = mates.length > 0 ? translate('Your group') : (student?.name ?? student?.id ?? row.name);
  const tests = reportedTests(results, row);
  const missed = tests.filter((test) => test.result?.status !== 'pass');
  const explained = tests.filter((test) => missed.includes(test) || test.result?.override !== undefined);
  const isRun = row.labs.some(({ status }) => status === 'graded');
  return (
    <main>
      <h1>{title}</h1>
      <p class="soft">{visibleText(who)}</p>
      {summaryOf(row)
        .split('\n')
        .map((line, i) => (i === 0 ? <h2>{line}</h2> : <p>{visibleText(line)}</p>))}
      {factsOf(results, row, times).map((line) => (
        <p class="soft">{visibleText(translate(line))}</p>
      ))}
      {isRun && missed.length === 0 && <p>{translate('All tests passed with every seed.')}</p>}
      {isRun && explained.map((test) => <Missed row={row} test={test} />)}
      {row.labs.map((lab) => (
        <LabRemarks result={lab} />
      ))}
      <h2>{translate('All tests')}</h2>
      <div class="scroll">
        <table class="matrix own">
          {tests.map((test) => (
            <tr>
              <th class="student" scope="row">
                {translate(test.title)}
              </th>
              <td class={classOf(test)}>{outOf(formatPoints(test.possible), formatPoints(test.points))}</td>
            </tr>
          ))}
        </table>
      </div>
    </main>
  );
}

function classOf({ result, points }: ReportedTest): string {
  if (result?.status === 'pass') return 'pass';
  if (points > 0) return 'part-way';
  return result === undefined || hasNotRun(result) ? 'no-score' : 'fail';
}

function Missed({ row, test }: { readonly row: SubmissionResult; readonly test: ReportedTest }): VNode {
  const local = localCommand(row, test);
  const parts = explanationOf(row, test);
  const stack = test.result?.failure?.stack ?? '';
  // The explanation decides whether the student may see the stack.
  const hasStack = stack !== '' && parts.includes(stack);
  const text = parts
    .filter((part) => part !== stack)
    .map(translate)
    .join('\n');
  return (
    <div class={test.result !== undefined && hasNotRun(test.result) ? 'failure odd' : 'failure'}>
      <h4>
        {translate(test.title)} <code class="soft">{test.id}</code>{' '}
        <span class="tag">{translate(describeCost(test))}</span>
      </h4>
      {!test.isHidden && <p class="soft">{translate(test.about)}</p>}
      {text.split('\n').map((line) => (
        <p>{visibleText(line)}</p>
      ))}
      {hasStack && <pre class="stack soft">{visibleLines(stack)}</pre>}
      {local !== undefined && (
        <p class="soft">
          {translate(msg`${local.purpose}: `)}
          <code>{local.command}</code>
        </p>
      )}
    </div>
  );
}
