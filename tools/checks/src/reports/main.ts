/** `npm run reports` rewrites the labs' tables of reports; see this package's README. */
import { messageOf, writeWhole } from '@lockstep/files';
import { discoverLabs, type LabInfo } from '@lockstep/test-harness/runner';
import { Command, Option } from 'commander';
import { join } from 'node:path';
import { ROOT } from '../files.ts';
import { Children, reportOn } from './report.ts';
import { subjectsOf } from './subjects.ts';
import { formatRow, readTable, writeTable } from './table.ts';

interface Options {
  readonly only?: string;
  readonly print?: 'rows' | 'reports';
}

async function main(ids: readonly string[], options: Options): Promise<void> {
  const labs = await discoverLabs(ids.length === 1 ? ids[0] : undefined);
  const asked = ids.map((id) => {
    const lab = labs.find((one) => one.id === id);
    if (lab === undefined) throw new Error(`There is no lab "${id}".`);
    return lab;
  });
  await using children = new Children();
  let count = 0;
  for (const lab of asked.length > 0 ? asked : labs) count += await runLab(labs, lab, children, options);
  if (count === 0) throw new Error('These arguments select no row.');
}

/** Returns how many rows it ran. */
async function runLab(
  labs: readonly LabInfo[],
  lab: LabInfo,
  children: Children,
  { only = '', print }: Options,
): Promise<number> {
  const subjects = subjectsOf(labs, lab);
  const table = readTable(lab);
  const pattern = new RegExp(only);
  const chosen = subjects.filter(({ id }) => pattern.test(`${lab.id}/${id}`));
  let changed = 0;
  for (const subject of chosen) {
    const stored = table.get(subject.id);
    const { row, text } = await reportOn(subject, children, stored);
    writeWhole(join(ROOT, 'dist/reports', lab.id, `${row.id}.txt`), `${text}\n`);
    const line = formatRow(row);
    const isChanged = stored === undefined || formatRow(stored) !== line;
    if (isChanged) changed++;
    if (isChanged || print !== undefined) console.log(print === 'reports' ? `${line}\n${text}\n` : line);
    table.set(row.id, row);
    // A lab takes minutes, so an interrupted command keeps the rows that it has finished.
    if (print === undefined)
      writeTable(
        lab,
        subjects.flatMap(({ id }) => table.get(id) ?? []),
      );
  }
  console.error(`${lab.id}: ran ${chosen.length} of ${subjects.length} rows, ${changed} new or changed`);
  return chosen.length;
}

await new Command('npm run reports --')
  .description(
    'Rewrites labs/LAB/test/reports.tsv, and prints the changed rows. dist/reports gets the whole reports.',
  )
  .argument('[labs...]', 'default: all')
  .option('--only <regex>', 'run only the rows whose LAB/STEP/ID or LAB/bugs/ID matches')
  .addOption(
    new Option('--print <what>', 'print these, and leave the tables alone').choices(['rows', 'reports']),
  )
  .action(main)
  .parseAsync()
  .catch((error: unknown) => {
    console.error(messageOf(error));
    process.exitCode = 2;
  });
