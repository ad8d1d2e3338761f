/**
 * `nx run bench:all [NAME...]` times every feature, with its usual input and one of ten times that size. It prints
 * the table of docs/speed.md, which explains the options.
 */
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { randomInt } from 'node:crypto';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { isInstalled } from './cluster/programs.ts';
import { print, quoted } from './measure.ts';
import { sampled } from './process-tree.ts';
import { header, rowLine } from './table/markdown.ts';
import { measureRows } from './table/rows.ts';
import { selectScenarios } from './table/scenarios.ts';
import { COMMAND } from './table/trial.ts';

const { values: options, positionals: names } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: String(randomInt(1_000_000)) },
    scale: { type: 'string', default: '1' },
    beside: { type: 'string' },
    keep: { type: 'boolean', default: false },
  },
});
const scenarios = selectScenarios(names);
const scale = Number(options.scale);
if (!(scale > 0 && scale < Infinity)) throw new RangeError('--scale takes a number above 0');
const others = options.beside === undefined ? [] : [resolve(process.env['INIT_CWD'] ?? '.', options.beside)];
for (const other of others)
  if (!existsSync(join(other, COMMAND))) throw new Error(`--beside ${other}: there is no ${COMMAND} in it`);

const folder = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
const settings = { roots: [REPO_ROOT, ...others], folder, seed: options.seed, scale };
const floor = await sampled(quoted(process.execPath, '--eval', ''));
print(`Seed ${options.seed}, Node ${process.version}, ${cpus().length} cores of ${cpus()[0]?.model}\n`);
print(header(others.length > 0));
for (const scenario of scenarios) {
  try {
    const missing = scenario.needs?.find((program) => !isInstalled(program));
    if (missing !== undefined) throw new Error(`${missing} isn't on the PATH.`);
    const [ours = [], theirs = []] = await measureRows(scenario, settings);
    for (const [i, row] of ours.entries()) print(rowLine(row, floor, theirs[i]));
  } catch (error) {
    // The whole table takes minutes, so one broken scenario doesn't cost the others.
    process.stderr.write(`${scenario.name} has no figures: ${String(error)}\n`);
    process.exitCode = 1;
  }
}
if (options.keep) process.stderr.write(`The inputs and commands are in ${folder}.\n`);
else rmSync(folder, { recursive: true, force: true });
