/* Follows "Grading your first class" from top to bottom, with the files and commands on the page. */
import { zipSync } from 'fflate';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { cli } from './quick-courses.ts';

const guide = readFileSync(join(cli.ROOT, 'docs/grade-a-class.md'), 'utf8');
const blocksOf = (kind: string): string[] => guide.match(RegExp(`(?<=\`\`\`${kind}\\n)[^\`]*`, 'g')) ?? [];
const ROSTER = `Student,ID,SIS User ID,SIS Login ID,Section,Lab 3A (1),Lab 3B (2)
Points Possible,,,,,25,25
Jane Doe,101,jdoe,jdoe,A,,
Al Smith,102,asmith,asmith,A,,
`;

/** What these commands print on stderr when all is well. Any other line is a warning. */
const ROUTINE = [
  /^lockstep: building /,
  /^(grading|checking|results so far|The submissions are unpacked|operating system sandbox|bwrap)\b/,
  /^(Jane Doe|Al Smith|student) /,
  /^(The points go into the column|The export is in) /,
];

test('the guide leads through two weeks without a warning, and stops a grader with old settings', async () => {
  const [[settings = ''], [times = '', noOverrides = '', overrides = '']] = [
    blocksOf('yaml'),
    blocksOf('csv'),
  ];
  const cwd = join(cli.makeFolder(), 'term');
  const write = (path: string, text: string): void => cli.writeFiles(cwd, { [path]: text });
  const warningsOf = async (command: string, expected = 0): Promise<string[]> => {
    const fewer = command.startsWith('grade') ? ' --seeds 1 --jobs 1' : '';
    const { status, out, err } = await cli.lockstep((command + fewer).split(' '), { cwd });
    expect(status, `${command}\n${out}${err}`).toBe(expected);
    return err.split('\n').filter((line) => line !== '' && !ROUTINE.some((pattern) => pattern.test(line)));
  };
  const released = settings.replace(/.*released: false.*\n/, '');
  cli.writeFiles(cwd, {
    'grading.yaml': settings,
    'roster.csv': ROSTER,
  });

  const commands = blocksOf('sh').flatMap((block) => block.match(/(?<=npx lockstep ).*/g) ?? []);
  const exported: string[] = [];
  for (const [i, command] of commands.entries()) {
    if (command.endsWith('--dry-run')) {
      cli.writeFiles(cwd, { 'lab3a-times.csv': times, 'lab3a-overrides.csv': noOverrides });
      for (const [n, week] of ['lab3a', 'lab3b'].entries())
        handIn(join(cwd, 'submissions', `${week}.zip`), n + 1);
    }
    // The guide repeats a command after the complaint.
    if (commands.indexOf(command) < i) write('lab3a-overrides.csv', overrides);
    if (command.endsWith('--update')) write('grading.yaml', released);
    expect(await warningsOf(command), command).toEqual([]);
    if (command.endsWith('import.csv')) exported.push(readFileSync(join(cwd, 'import.csv'), 'utf8'));
  }
  // Jane's complaint was upheld, and Al was a day late in the first week.
  expect(exported.map((text) => text.match(/(?<=,A,)[\d.]+(?=\r?$)/gm))).toEqual([
    ['22', '22.5'],
    ['0', '25'],
  ]);

  write('grading.yaml', released.replace('10-08', '10-12'));
  await warningsOf(commands.find((one) => one.endsWith('--update')) ?? '');
  write('grading.yaml', released);
  const warnings = await warningsOf(commands.findLast((one) => one.startsWith('grade')) ?? '', 2);
  expect(`${warnings.join('\n')}\n`).toContain(blocksOf('text')[0]);
});

/** A class in Go may hand in TypeScript, which needs no compiler here. */
function handIn(zip: string, week: number): void {
  const files: Record<string, Uint8Array> = {};
  const uploads = { doejane_101: 'throws-on-start', smithal_102: 'async-loops' };
  for (const [student, example] of Object.entries(uploads)) {
    const work = join(cli.ROOT, 'examples/submissions/raft', example);
    // Canvas names the files, and so shows that they were on time.
    for (const [i, file] of readdirSync(work).entries())
      files[`${student}_${week}0${i + 1}_${file}`] = readFileSync(join(work, file));
  }
  mkdirSync(dirname(zip), { recursive: true });
  writeFileSync(zip, zipSync(files));
}
