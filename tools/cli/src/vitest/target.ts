import type { LabInfo } from '@lockstep/test-harness/runner';
import { engine } from '@lockstep/runs';
import { usableLabs, findLab } from '../labs/choose.ts';
import { languageOf } from '../language/language.ts';
import { localizerFor } from '../language/translate.ts';
import { processIo, type Io } from '../terminal/io.ts';

/** The code that vitest tests. This is plain data, because it travels from vitest's main process to a worker. */
export interface Target {
  /** The lab's id. */
  readonly lab: string;
  /** The absolute path of the work folder. */
  readonly folder: string;
  /** The lower layers, as the values of `lockstep test --with`. */
  readonly with: readonly string[];
  /** The width of vitest's terminal, if there is one. A worker can't see it. */
  readonly columns: number | undefined;
}

/** Loads the target's lab, with the course's terms. `labs` also has the labs of its lower layers. */
export async function loadLab(target: Target): Promise<{ lab: LabInfo; labs: readonly LabInfo[] }> {
  // Loading only one lab is faster. But `with` may name any lab, and a wrong id deserves a list of the right ones.
  const needed = target.with.length === 0 ? await engine.discoverLabs(target.lab).catch(() => []) : [];
  const labs = needed.length > 0 ? needed : await usableLabs();
  return { lab: findLab(labs, target.lab), labs };
}

/**
 * Returns an {@link Io} that appends results to `lines`, in the user's language. It has no colours, because editors
 * show an error's message as plain text. It drops progress, because vitest shows its own.
 */
export function ioInto(lines: string[], { columns }: Pick<Target, 'columns'>): Io {
  const plain = processIo({
    env: { ...process.env, NO_COLOR: '1' },
    stdout: { write: () => undefined, isTTY: columns !== undefined, columns },
    stderr: { write: () => undefined },
  });
  return { ...plain, ...localizerFor(languageOf(process.env)), out: (text) => void lines.push(text) };
}
