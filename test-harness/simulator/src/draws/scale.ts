import type { Draw, ScriptWorld } from '../suite/types.ts';
import { say } from '../suite/words.ts';

/** A size, count or duration in a test, with the range that the contract allows. All values are integers. */
export interface Dimension {
  readonly least: number;
  /** The value to use when this dimension isn't extreme. It should be cheap to simulate. */
  readonly usual: number;
  readonly most: number;
}

/** The dimensions of a world, by name. */
export type Dimensions = Readonly<Record<string, Dimension>>;

/** One value for each dimension. */
export type Scaled<T extends Dimensions> = { readonly [Name in keyof T]: number };

/**
 * Draws a whole number on a logarithmic scale: each power of two in the range is about as likely as any other. It uses
 * only integers, because logarithms differ between machines.
 */
export function drawLogarithmic(draw: Draw, least: number, most: number): number {
  const bits = draw.integer(bitsOf(least), bitsOf(most));
  const lo = Math.max(least, Math.floor(Number(1n << BigInt(bits)) / 2));
  const hi = Math.min(most, Number(1n << BigInt(bits)) - 1);
  return draw.integer(lo, hi);
}

function bitsOf(value: number): number {
  return value === 0 ? 0 : value.toString(2).length;
}

/**
 * Draws a value for each dimension. `extremes` is how many dimensions get an extreme value; the others keep their
 * usual one. A search can also set any dimension near a constant from the code under test; see {@link Draw.aimed}.
 */
export function drawScales<T extends Dimensions>(draw: Draw, dimensions: T, extremes: number): Scaled<T> {
  return drawValues(draw, dimensions, draw.sample(Object.keys(dimensions), extremes));
}

/**
 * Draws the scales for several rounds of one run. In each round, `extremes` of the dimensions take an extreme value,
 * and the rounds rotate through the dimensions. That way a few seeds cover every dimension, which independent draws
 * wouldn't guarantee.
 */
export function drawScaledRounds<T extends Dimensions>(
  draw: Draw,
  dimensions: T,
  { rounds, extremes }: { readonly rounds: number; readonly extremes: number },
): Scaled<T>[] {
  const names = Object.keys(dimensions);
  const deck: string[] = [];
  return Array.from({ length: rounds }, () => {
    if (deck.length < extremes) deck.push(...draw.sample(names, names.length));
    return drawValues(draw, dimensions, deck.splice(0, extremes));
  });
}

function drawValues<T extends Dimensions>(draw: Draw, dimensions: T, extreme: readonly string[]): Scaled<T> {
  const values = Object.entries(dimensions).map(([name, dimension]) => {
    // Every dimension makes the same number of draws, so that a search can change one without affecting the others.
    const drawn = drawExtreme(draw, dimension);
    const aimed = draw.aimed?.(dimension.least, dimension.most);
    return [name, aimed ?? (extreme.includes(name) ? drawn : dimension.usual)];
  });
  return Object.fromEntries(values) as Scaled<T>;
}

/**
 * Most scaling bugs appear at every value above some threshold, so half of the draws come from the top quarter of the
 * range. One in eight is the minimum, and the rest follow a logarithmic scale.
 */
function drawExtreme(draw: Draw, { least, most }: Dimension): number {
  const anywhere = drawLogarithmic(draw, least, most);
  const top = draw.integer(most - Math.floor((most - least) / 4), most);
  return draw.pick([least, anywhere, anywhere, anywhere, top, top, top, top]);
}

/**
 * Records the sizes for the round that is starting. If the round fails, the report lists them.
 *
 * @param dimensions if given, sizes that have their usual value are left out.
 */
export function noteScales(
  world: Pick<ScriptWorld, 'note'>,
  numbers: Readonly<Record<string, unknown>>,
  dimensions: Dimensions = {},
): void {
  const values = Object.entries(numbers).flatMap(([name, value]) =>
    typeof value === 'number' && value !== dimensions[name]?.usual ? [`${name} = ${value}`] : [],
  );
  world.note(values.length === 0 ? say('usual scales', {}) : say('scales', { values }));
}
