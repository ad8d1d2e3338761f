import { testsOf } from '@lockstep/runs';
import { makeGrading, readGradingConfig } from '@lockstep/grader';
import { siteText } from '@lockstep/handouts/site-text';
import { stepsOf } from '@lockstep/handouts/steps';
import { discoverLabs, withCourseTerms, type CourseTerms, type LabInfo } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadSuites } from '../src/code/load.ts';
import { handoutsOf } from '../src/commands/course/course.ts';
import { commandsLackingIn } from '../src/commands/course/edition.ts';
import { courseHandout, studentPage } from '../src/commands/course/handouts.ts';
import { readPrevious } from '../src/commands/course/previous.ts';
import { warnOfReferences } from '../src/commands/course/report.ts';
import { refusePrivateFiles, termsOf } from '../src/commands/course/terms.ts';
import { unmarked } from '../src/commands/course/values.ts';
import { makeProgram } from '../src/program.ts';
import { findLab } from '../src/labs/choose.ts';
import { ShownRuns } from '../src/commands/site/shown-runs.ts';
import { makeFolder, quietIo, ROOT } from './run-cli.ts';
import { OUR_LABS } from '../../grader/src/run/stored/our-labs.ts';

const labs = await discoverLabs();
const raft = findLab(labs, 'raft');
const kv = findLab(labs, 'kv');
const lacks = commandsLackingIn({ own: labs, below: [] });

const folder = makeFolder({
  'grading.yaml': `version: lockstep-grading/1
secret: { file: private/secret }
late: { due: 2026-10-01T23:59:00+02:00, zone: Europe/Berlin }
labs:
  raft:
    weight: 50
    parts: { A: 10, C: 20 }
    tests: [raft/A/initial-election, raft/A/leader-crash, raft/C/*]
    search: { runs: 10, points: 10 }
`,
  'private/secret': 'the secret of this course',
});
const read = readGradingConfig(join(folder, 'grading.yaml'));
const terms = (await termsOf(read, [raft, kv])).get('raft');

function handout(lab: LabInfo, given?: CourseTerms, references: string[] = [], name = 'README.md'): string {
  const setting = { labs, references, lacks, terms: given, translate: String };
  return unmarked(courseHandout(readFileSync(join(lab.folder, name), 'utf8'), lab, setting));
}

test.each(['README.md', 'README.zh-CN.md'])("a course's %s doesn't offer the short course", (name) => {
  expect(readFileSync(join(kv.folder, name), 'utf8')).toMatch(/short course|短课程/);
  expect(handout(kv, undefined, [], name)).not.toMatch(/short.course|短课程/);
});

test.each([
  'In the library: [`vote`](../../libs/raft/src/raft.ts).',
  '库中的实现：[`vote`](../../libs/raft/src/raft.ts)。',
])("a course's handout drops the paragraph %s", (link) => {
  const setting = { labs, references: [], lacks, terms: undefined, translate: String };
  expect(courseHandout(`- Vote.\n\n${link}\n\n</details>\n`, raft, setting)).toBe('- Vote.\n\n</details>\n');
});

// A teacher's own lab needs neither a translation nor these links.
describe.each(OUR_LABS.map((id) => findLab(labs, id)))('the handout of $id', (lab) => {
  test.each([
    ['README.md', '| our code |'],
    ['README.zh-CN.md', '| 我们的代码 |'],
  ])('%s links to the library and the suite, except in a course and on the site', (name, label) => {
    const stock = readFileSync(join(lab.folder, name), 'utf8');
    const row = stock.split('\n').find((line) => line.startsWith(label));
    expect(row).toContain(`(../../libs/${lab.id}/README.md)`);
    expect(row).toContain('suite/README.md)');
    expect(siteText(stock)).not.toContain(label);
    expect(handout(lab, undefined, [], name)).not.toContain(label);
    expect(handout(lab, undefined, [], name)).not.toMatch(/\]\([^)]*libs\//);
  });

  test("is linked from the library's README, as is the suite", () => {
    const readme = readFileSync(join(ROOT, 'libs', lab.id, 'README.md'), 'utf8');
    expect(readme).toContain(`(../../labs/${lab.id}/README.md)`);
    expect(readme).toMatch(/\(\.\.\/\.\.\/labs\/[\w-]+\/suite\/README\.md\)/);
  });
});

describe("a course with the teacher's settings", () => {
  test("gives each test the grader's points", async () => {
    const { plans } = await makeGrading({ labs: [raft], read, seeds: 1, withSuites: loadSuites });
    const graded = plans.flatMap(({ lab }) => testsOf(lab)).filter(({ id }) => id !== 'raft/search');
    expect(terms && testsOf(withCourseTerms(raft, terms))).toEqual(graded);
    expect(terms?.summary).toEqual([
      'The lab is worth 50 points, including 12.5 for hidden tests.',
      'The lab is due on 2026-10-01 23:59 (Europe/Berlin).',
    ]);
  });

  test("keeps a student's own tests", () => {
    const own = { id: 'H', title: 'Mine', tests: testsOf(kv).slice(0, 1) };
    const whole = { ...raft, parts: [...raft.parts, own] };
    expect(terms && withCourseTerms(whole, terms, raft).parts.at(-1)).toEqual(own);
  });

  test('has their parts, points and due date in the handout', () => {
    const text = handout(raft, terms);
    expect(text).toContain('| due | 2026-10-01 23:59 (Europe/Berlin) |');
    expect(text.match(/(?<=^## Part .*\().*(?=\)$)/gm)).toEqual(['12.5 points', 'no points', '25 points']);
    expect(text.match(/(?<=^\| (?:[A-E] )?\| .*\| )[\d.]+(?= \|$)/gm)).toEqual(['12.5', '0', '25', '12.5']);
    expect(text).toMatch(/^\| time \| about \d+ hours: A \d+, B \d+, C \d+ \|$/m);
    expect(text).not.toMatch(/Tests:[^.]*raft\/(B|A\/re-election)/);
    expect(stepsOf(text, raft.parts).flatMap(({ tests }) => tests)).toContain('raft/A/leader-crash');
  });

  test('has them in the translated handout too', () => {
    const text = handout(raft, terms, [], 'README.zh-CN.md');
    expect(text.match(/(?<=^## [A-E] .*（).*(?=）$)/gm)).toEqual(['12.5 points', 'no points', '25 points']);
  });

  test('has a site, although its handout shows a bug with a test that was left out', () => {
    const own = [withCourseTerms(raft, terms as CourseTerms)];
    const command = 'test raft --patch labs/raft/bugs/fixed-timeouts.json --test raft/A/many-elections';
    expect(new ShownRuns([raft]).actionOf(command, 'raft', String)).toBeDefined();
    expect(new ShownRuns(own).actionOf(command, 'raft', String)).toBeUndefined();
  });

  test('is refused if a private file is inside it', () => {
    const file = join(folder, 'grading.yaml');
    expect(() => refusePrivateFiles(file, read, join(folder, 'private'))).toThrow(/private.secret/);
    expect(() => refusePrivateFiles(file, read, folder)).toThrow('grading.yaml');
    expect(() => refusePrivateFiles(file, read, join(folder, 'course'))).not.toThrow();
  });
});

describe("a students' edition", () => {
  test.each(labs.map((lab) => [lab.id, lab] as const))(
    "has nothing in the handout of %s that it can't do",
    (_, lab) => {
      const text = handout(lab);
      const both = text + handout(lab, undefined, [], 'README.zh-CN.md');
      expect(both).not.toMatch(/`npx lockstep (demo|bugs|compare|mr|[^`]*--patch)\b|<!-- \/?needs/);
      if (lab.layers.length > 0) expect(both).not.toMatch(/reference Raft|\bour Raft|\bours\b|参考实现/);
      expect(stepsOf(text, lab.parts).map(({ id, tests }) => [id, tests])).toEqual(
        stepsOf(readFileSync(join(lab.folder, 'README.md'), 'utf8'), lab.parts).map(({ id, tests }) => [
          id,
          tests,
        ]),
      );
      expect(text.split('<!-- terminal -->').length).toBe(text.split('<!-- /terminal -->').length);
    },
  );

  test("has the page on one's own tests, without links to pages that it lacks", () => {
    const text = studentPage(readFileSync(join(ROOT, 'docs/own-tests.md'), 'utf8'));
    expect(text).toContain('## Unit tests');
    expect(text).not.toMatch(/For teachers|\]\((?!#|vitest\.md)/);
  });

  test.each(labs)('of only $id links to no page that it lacks', (lab) => {
    const pages = handoutsOf([lab], { own: [lab], below: [] }, new Map());
    const targets = [...pages].flatMap(([path, text]) =>
      (text.match(/(?<=\]\()[\w./-]+\.(?:md|svg)/g) ?? []).map((link) => posix.join(path, '..', link)),
    );
    expect(targets).not.toEqual([]);
    expect(targets.filter((path) => !pages.has(path))).toEqual([]);
  });

  test('says that the store runs on our Raft only once it does', () => {
    expect(handout(kv)).toContain('Your tests run on your own raft');
    expect(handout(kv, undefined, ['raft'])).toContain('runs on the reference Raft');
  });

  test('neither lists nor runs the commands that it lacks', async () => {
    const program = makeProgram(quietIo().io, () => undefined, lacks);
    expect(program.helpInformation()).not.toMatch(/^ {2}(tour|demo|bugs|compare|course|mr) /m);
    await expect(program.parseAsync(['tour'], { from: 'user' })).rejects.toThrow('has no "tour"');
  });
});

describe('the warning about references', async () => {
  const empty = await readPrevious(makeFolder(), labs);
  const warnings = (own: LabInfo[], below: LabInfo[], previous = empty): string => {
    const { io, said } = quietIo();
    warnOfReferences({ ...io, err: (text) => io.out(text) }, { own, below }, previous);
    return said.join('\n');
  };

  test('appears when a lab is added whose reference students have had', () => {
    expect(warnings([kv, raft], [], { ...empty, labs: [kv], references: [raft] })).toContain('Git history');
  });

  test("doesn't appear for a reference that the teacher releases after its deadline", () => {
    expect(warnings([kv], [raft], { ...empty, labs: [raft, kv] })).toBe('');
  });
});
