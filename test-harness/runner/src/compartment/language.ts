import { localeCompare } from './locale-compare.ts';
import { INEXACT_FUNCTIONS } from './math.ts';
import { power } from './power.ts';

/*
 * Replaces the built-ins whose results vary between machines, in Node and in every browser.
 *
 * Import this module before SES, which hardens the built-ins that it finds.
 */

const { pow } = { pow: (base: number, exponent: number): number => power(base, exponent) };
Object.defineProperty(Math, 'pow', { value: pow });
Object.assign(Math, INEXACT_FUNCTIONS);

/** Makes each method that depends on the locale ignore it. Call this after SES has made its own replacements. */
export function ignoreLocales(): void {
  Object.defineProperty(String.prototype, 'localeCompare', { value: localeCompare });
  const typedArray = Object.getPrototypeOf(Uint8Array) as { readonly prototype: object };
  for (const { prototype } of [Array, BigInt, Date, Number, String, typedArray])
    for (const name of Object.getOwnPropertyNames(prototype))
      if (name.startsWith('toLocale')) ignoreLocale(prototype, name);
}

/** Makes `toLocaleUpperCase` call `toUpperCase`, and so on, without the arguments. */
function ignoreLocale(prototype: object, name: string): void {
  const plain = Reflect.get(prototype, name.replace('Locale', '')) as () => string;
  const { [name]: value } = {
    [name](this: unknown): string {
      return Reflect.apply(plain, this, []);
    },
  };
  Object.defineProperty(prototype, name, { value });
}
