/** Marks the digits of a number that JavaScript would round. This noncharacter doesn't occur in real text. */
const MARK = '\uFDD0';
/** An integer with at least this many digits may be rounded. */
const LONG = 16;
const HAS_LONG_NUMBER = /\d[\d.]{15}/;
const SECONDS_SINCE_1970 = 10;
/** A string that is never closed matches too. Otherwise the search would start again at each escaped quote in it. */
const TEXT_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"?|-?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?/g;
const DECIMAL = /^(-?)(\d+)(?:\.(\d+))?$/;

/** Parses JSON, but keeps the digits of numbers that would be rounded. See {@link digitsOf}. */
export function parseExactly(json: string): unknown {
  const isPlain = !HAS_LONG_NUMBER.test(json);
  return JSON.parse(
    isPlain ? json : json.replace(TEXT_OR_NUMBER, (found) => (isExact(found) ? found : `"${MARK}${found}"`)),
  );
}

/** Treat a decimal fraction as inexact if it looks like a Unix time with more than millisecond precision. */
function isExact(found: string): boolean {
  const [, , whole = '', fraction] = found.length < LONG ? [] : (DECIMAL.exec(found) ?? []);
  return fraction === undefined
    ? whole === '' || Number.isSafeInteger(Number(found))
    : whole.length < SECONDS_SINCE_1970;
}

/** Returns the digits of a number that would have been rounded, and `undefined` for any other value. */
export function digitsOf(value: unknown): string | undefined {
  return typeof value === 'string' && value.startsWith(MARK) ? value.slice(1) : undefined;
}

/** The number of digits in a Unix time with nanosecond precision, in any unit. */
const TIME_DIGITS = 19;
/** The largest double has this many digits. Arithmetic on millions of digits would take minutes. */
const MAX_WHOLE_DIGITS = 309;

/**
 * Converts a file's times to numbers without changing their order. If the first time is too precise for a JavaScript
 * number, we store all times as exact offsets from it.
 */
export class Times {
  /** Undefined if times are used unchanged. */
  #first: bigint | undefined;
  #decimals = 0;
  #isBegun = false;

  /** Converts a time to a number. Returns a non-number if the value isn't numeric or would lose precision. */
  read(value: unknown): unknown {
    const digits = digitsOf(value) ?? (typeof value === 'number' ? String(value) : undefined);
    if (digits === undefined) return value;
    if (!this.#isBegun) this.#begin(digitsOf(value));
    const moment = this.#first === undefined ? Number(digits) : this.#sinceFirst(digits, this.#first);
    const isExactly = this.#first === undefined ? String(moment) === digits : Number.isSafeInteger(moment);
    return isExactly ? moment : MARK + digits;
  }

  /** Converts a time back. Returns a string if a number would lose digits. */
  show(moment: number): number | string {
    if (this.#first === undefined) return moment;
    const units = this.#first + BigInt(moment);
    const digits = String(units < 0n ? -units : units).padStart(this.#decimals + 1, '0');
    const point = digits.length - this.#decimals;
    const fraction = digits.slice(point).replace(/0+$/, '');
    const shown = `${units < 0n ? '-' : ''}${digits.slice(0, point)}${fraction === '' ? '' : `.${fraction}`}`;
    return String(Number(shown)) === shown ? Number(shown) : shown;
  }

  #begin(digits: string | undefined): void {
    this.#isBegun = true;
    if (digits === undefined) return;
    const [, , whole = ''] = DECIMAL.exec(digits) ?? [];
    this.#decimals = Math.max(0, TIME_DIGITS - whole.length);
    this.#first = this.#unitsOf(digits);
  }

  #sinceFirst(digits: string, first: bigint): number {
    const units = this.#unitsOf(digits);
    return units === undefined ? Number.NaN : Number(units - first);
  }

  #unitsOf(decimal: string): bigint | undefined {
    const [, sign = '', whole, fraction = ''] = DECIMAL.exec(decimal) ?? [];
    const isTooFine = /[1-9]/.test(fraction.slice(this.#decimals));
    if (whole === undefined || whole.length > MAX_WHOLE_DIGITS || isTooFine) return undefined;
    return BigInt(sign + whole + fraction.slice(0, this.#decimals).padEnd(this.#decimals, '0'));
  }
}
