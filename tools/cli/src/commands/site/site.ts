import { msg, textOfError } from '@lockstep/sentences';
import { checkOutput, checkOutputFolder, isTemporaryName, writeWhole } from '@lockstep/files';
import { engine } from '@lockstep/runs';
import { ASSETS, GENERATOR, isAsset, serveSite } from '@lockstep/site';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { editedStarter } from '../../labs/starter.ts';
import { isStudentEdition } from '../../system/installation.ts';
import { openInBrowser } from '../../system/open.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { wordsOf } from '../../terminal/options.ts';
import { shortPath } from '../../terminal/shell.ts';
import { buildSite } from './build.ts';
import { refuseInTerm } from './term-folder.ts';

const WITHOUT_SOLUTIONS =
  'It has none of our solutions, and no demos or short course, which need them. To include them, add --with-solutions.';

/** This file marks a folder as ours until the whole site is there. The page comes last, so it can't do that. */
const UNFINISHED = '.unfinished-site';

/** The options of `lockstep site`. */
export interface SiteOptions {
  readonly out?: string;
  readonly force?: true;
  readonly labs?: string;
  readonly withSolutions?: true;
  readonly port: number;
}

/** Builds the site, and writes it to a folder or serves it. */
export async function site(
  io: Io,
  { out, force, labs = '', withSolutions, port }: SiteOptions,
): Promise<number> {
  // A students' edition has only the solutions that the teacher has released.
  const isCourse = isStudentEdition();
  const hasSolutions = out === undefined || isCourse || withSolutions === true;
  if (out !== undefined && !hasSolutions) refuseInTerm(out);
  if (out !== undefined) checkFolder(out, force);
  io.err(`lockstep: ${localize(io, 'building the site')}`);
  await nameEditedStarters(io, wordsOf(labs));
  const files = await buildSite(wordsOf(labs), hasSolutions);
  if (out !== undefined) {
    write(resolve(out), files);
    io.out(
      localize(
        io,
        msg`Wrote the site to ${shortPath(resolve(out))}. Any web server can host it, at any path.`,
      ),
    );
    if (!isCourse) io.out(localize(io, hasSolutions ? 'It contains our solutions.' : WITHOUT_SOLUTIONS));
    return EXIT.ok;
  }
  const server = await serveSite(files, port).catch((error: NodeJS.ErrnoException) => {
    throw new UsageError(
      msg`Can't use port ${port} (${String(error.code)}). If the site is already running, open it there. You can
          choose another --port, but your saved work won't be available on it.`,
    );
  });
  const url = `http://127.0.0.1:${port}/`;
  const stopped = interruptible((signal) => once(signal, 'abort'));
  io.out(localize(io, msg`The course is at ${url} until you press Ctrl-C.`));
  await openInBrowser(io.page === undefined ? url : `${url}?lang=${io.page.tag}`);
  await stopped;
  server.closeAllConnections();
  server.close();
  return EXIT.ok;
}

/** A `work` folder may hold a solution, so the site gets a teacher's starter only through an update of the course. */
async function nameEditedStarters(io: Io, ids: readonly string[]): Promise<void> {
  for (const lab of await engine.discoverLabs()) {
    if (editedStarter('.', lab) === undefined || (ids.length > 0 && !ids.includes(lab.id))) continue;
    io.err(
      localize(
        io,
        msg`The starter leaves out the changes in work/${lab.id}. A teacher can add them with "lockstep
            course --update".`,
      ),
    );
  }
}

/** The folder may have other files, such as a CNAME or a repository, which we leave alone. */
function checkFolder(folder: string, force: boolean | undefined): void {
  checkOutputFolder(folder, { isOurs: () => true });
  const page = join(folder, 'index.html');
  const isOurs = (): boolean =>
    existsSync(page) ? readFileSync(page, 'utf8').includes(GENERATOR) : existsSync(join(folder, UNFINISHED));
  for (const file of [page, join(folder, 'service-worker.js')]) checkOutput(file, { isOurs, force });
  checkOutputFolder(join(folder, ASSETS), { isOurs, force });
}

function write(folder: string, files: ReadonlyMap<string, string>): void {
  try {
    writeWhole(join(folder, UNFINISHED), '');
    for (const [path, text] of files) writeWhole(join(folder, path), text);
    // Delete the files of older builds. They may contain a reference that must no longer be published.
    for (const name of readdirSync(join(folder, ASSETS)))
      if (isTemporaryName(name) || (!files.has(`${ASSETS}/${name}`) && isAsset(join(folder, ASSETS, name))))
        rmSync(join(folder, ASSETS, name));
    rmSync(join(folder, UNFINISHED), { force: true });
  } catch (error) {
    throw new UsageError(msg`${shortPath(folder)} cannot be written: ${textOfError(error)}`);
  }
}
