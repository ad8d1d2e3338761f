import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { Trial, type Measurement, type Scenario } from './trial.ts';

/** The large input is this many times the usual one. */
export const LARGER = 10;

/** What one feature cost in one checkout. */
export interface Row {
  /** The scenario's name and the feature's. */
  readonly name: string;
  /** The usual input, such as "150 students". It's empty if the input doesn't grow. */
  readonly input: string;
  readonly usual: Measurement;
  readonly large?: Measurement | undefined;
}

/** The options of {@link measureRows}. */
export interface RowOptions {
  /** The checkouts to measure. They take turns, so the machine's load affects them alike. */
  readonly roots: readonly string[];
  /** Gets a folder for each trial. */
  readonly folder: string;
  readonly seed: string;
  /** Multiplies the usual size. */
  readonly scale: number;
}

/** Runs a scenario with its usual input and a large one. Returns each checkout's rows. */
export async function measureRows(scenario: Scenario, options: RowOptions): Promise<Row[][]> {
  const { roots, seed, scale } = options;
  const run = async (label: string, size: number): Promise<Trial[]> => {
    const trials: Trial[] = [];
    for (const [i, root] of roots.entries()) {
      const folder = join(options.folder, `${scenario.name.replaceAll('/', '-')}-${label}-${i}`);
      mkdirSync(folder, { recursive: true });
      const trial = new Trial({ root, folder, size, seed, isWarmUp: label === 'warm-up' });
      await scenario.run(trial);
      trials.push(trial);
    }
    return trials;
  };
  const [stated = 1, unit] = scenario.size ?? [];
  const size = Math.ceil(stated * scale);
  await run('warm-up', 1);
  const usual = await run('usual', size);
  const large = unit === undefined ? [] : await run('large', size * LARGER);
  return usual.map(({ measured }, i) =>
    [...measured].map(([feature, cost]) => ({
      name: `${scenario.name}: ${feature}`,
      input: unit === undefined ? '' : `${size.toLocaleString('en')} ${unit}`,
      usual: cost,
      large: large[i]?.measured.get(feature),
    })),
  );
}
