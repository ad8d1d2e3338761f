import { rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { JobFolder } from './job-folder.ts';

const WORD_COUNT = fileURLToPath(new URL('../../apps/word-count.ts', import.meta.url));

/** The word at which the application blocks. Generated text never contains it. */
const HELD = 'held';

/**
 * A word count in which one task blocks until it is released. The job can't finish before the test has injected its
 * fault, however fast the machine is.
 */
export class HeldCount {
  /** The application's file. */
  readonly app: string;
  readonly #released: string;

  /** @param phase whether a map or a reduce task blocks. A file for it is appended to `inputs`. */
  constructor(folder: JobFolder, phase: 'map' | 'reduce', inputs = 'text') {
    this.#released = folder.in('released');
    rmSync(this.#released, { force: true });
    folder.write(`${inputs}/z-${HELD}.txt`, `${HELD}\n`);
    this.app = folder.write(
      'held-count.ts',
      `import { existsSync } from 'node:fs';
      import { app as wordCount } from ${JSON.stringify(WORD_COUNT)};
      const released = async () => {
        while (!existsSync(${JSON.stringify(this.#released)})) await new Promise((wake) => setTimeout(wake, 2));
      };
      const { map, reduce } = wordCount;
      export const app = {
        ...wordCount,
        ${phase}: (...given) =>
          given[0] === ${JSON.stringify(HELD)} ? released().then(() => ${phase}(...given)) : ${phase}(...given),
      };`,
    );
  }

  /** Unblocks the task, in this job and all later ones. */
  release(): void {
    writeFileSync(this.#released, '');
  }
}
