import type { Draw, ScriptWorld } from '../suite/types.ts';
import { say } from '../suite/words.ts';

/** A size, count or duration of a world, with the range that the contract allows. All three are whole numbers. */
export interface Dimension {
  readonly least: number;
  /** The value in a world where this dimension isn't extreme. It should cost little to simulate. */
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
 * Draws a value for each dimension. `extremes` of them are extreme, and the others keep their usual value. A search
 * can also aim any of them at a constant from the code under test; see {@link Draw.aimed}.
 */
export function drawScales<T extends Dimensions>(draw: Draw, dimensions: T, extremes: number): Scaled<T> {
  return drawValues(draw, dimensions, draw.sample(Object.keys(dimensions), extremes));
}

/**
 * Draws the scales for several rounds of one run. Each round has `extremes` extreme dimensions, and no dimension gets a
 * second turn before all have had one. So a few seeds cover all dimensions, which independent draws wouldn't.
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
    // Every dimension makes the same draws, so that a search can change one without moving the others.
    const drawn = drawExtreme(draw, dimension);
    const aimed = draw.aimed?.(dimension.least, dimension.most);
    return [name, aimed ?? (extreme.includes(name) ? drawn : dimension.usual)];
  });
  return Object.fromEntries(values) as Scaled<T>;
}

/**
 * Most faults of scale show at every value past some threshold, so half of the draws come from the top quarter of the
 * range. One in eight is the least value, and the rest are logarithmic.
 */
function drawExtreme(draw: Draw, { least, most }: Dimension): number {
  const anywhere = drawLogarithmic(draw, least, most);
  const top = draw.integer(most - Math.floor((most - least) / 4), most);
  return draw.pick([least, anywhere, anywhere, anywhere, top, top, top, top]);
}

/**
 * Notes the numbers of the round that starts now. If the round fails, the report lists them.
 *
 * @param dimensions if given, numbers with their usual value are left out.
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
