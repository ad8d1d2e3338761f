import { msg } from '@lockstep/sentences';
import { IS_CHECKOUT, REPO_ROOT } from '@lockstep/test-harness/runner';
import { toJson } from '@lockstep/runs';
import { checkOutput, copyWhole, writeWhole } from '@lockstep/files';
import { unzipSync, zipSync, type Zippable } from 'fflate/browser';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { create } from 'tar';
import { withUsageErrors } from '../../grading/usage-errors.ts';
import { tarballManifest } from '../../system/manifest.ts';
import { makePrograms, manifestOf, packageFiles } from '../../system/package-files.ts';
import { writeOutput } from '../../system/write-output.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { privateFiles, settingsFiles } from './settings-files.ts';

/** The options of `lockstep autograder`. */
export interface AutograderOptions {
  readonly config: string;
  readonly assignment?: string;
  readonly go?: string;
  readonly minutes: number;
  readonly to: string;
  readonly force?: true;
}

/** A zip records a file's mode only if it says that it's from Unix. */
const EXECUTABLE = { os: 3, attrs: 0o100755 * 2 ** 16 };

/** Writes the zip for Gradescope's "Configure Autograder". */
export async function buildAutograder(io: Io, options: AutograderOptions): Promise<number> {
  const { config, assignment = '', go = '', minutes, to, force } = options;
  if (go !== '' && !/^go\d+\.\d+\.\d+$/.test(go))
    throw new UsageError('--go takes a release such as go1.26.3.');
  if (minutes < 2) throw new UsageError('The autograder needs at least 2 minutes.');
  const settings = await withUsageErrors(() => settingsFiles(config, options.assignment));
  const packed = [...settings.keys()].map((path) => join(dirname(config), path));
  checkOutput(to, { inputs: [config, ...packed, ...privateFiles(config)], isOurs: isAutograder, force });
  if (IS_CHECKOUT) makePrograms(io);
  // Git may have checked the scripts out with Windows's line ends.
  const script = (name: string): Buffer =>
    Buffer.from(readFileSync(join(REPO_ROOT, 'examples/gradescope', name), 'utf8').replaceAll('\r\n', '\n'));
  const own: Zippable = {
    'setup.sh': [script('setup.sh'), EXECUTABLE],
    run_autograder: [script('run_autograder'), EXECUTABLE],
    'lockstep.tgz': [await packInstallation(), { level: 0 }],
    assignment: Buffer.from(assignment),
    'go-release': Buffer.from(go),
    minutes: Buffer.from(String(minutes)),
  };
  const taken = [...settings.keys()]
    .map((path) => path.split('/')[0] ?? '')
    .find((name) => Object.hasOwn(own, name));
  if (taken !== undefined)
    throw new UsageError(msg`The autograder has a file "${taken}" of its own. Rename yours.`);
  writeOutput(to, zipSync({ ...Object.fromEntries(settings), ...own }), { isPrivate: true });
  io.out(
    localize(io, msg`Upload ${to} under "Configure Autograder". It contains the secret, so keep it private.`),
  );
  return EXIT.ok;
}

function isAutograder(zip: string): boolean {
  const names = ['run_autograder', 'go-release', 'minutes'];
  const found = unzipSync(readFileSync(zip), { filter: ({ name }) => names.includes(name) });
  return names.every((name) => name in found);
}

/** Packs the files that the package lists, so nothing else in its folder, or around it, gets in. */
async function packInstallation(): Promise<Buffer> {
  const stage = mkdtempSync(join(tmpdir(), 'lockstep-autograder-'));
  try {
    const manifest = manifestOf(REPO_ROOT);
    for (const path of packageFiles(REPO_ROOT, manifest.files))
      copyWhole(join(REPO_ROOT, path), join(stage, 'package', path), { isScratch: true });
    writeWhole(join(stage, 'package/package.json'), toJson(tarballManifest(manifest)), { isScratch: true });
    return await buffer(create({ gzip: true, cwd: stage, portable: true }, ['package']));
  } finally {
    rmSync(stage, { recursive: true, force: true });
  }
}
