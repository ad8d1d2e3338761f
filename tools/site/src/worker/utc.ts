/* Puts the worker into the time zone UTC, like a run in the terminal. A page can't set the browser's own zone. */
const NativeDate = Date;
const { prototype, parse: parseLocally } = NativeDate;

/** A zone's name, or an offset after the time. */
const ZONE = /(?<![a-z])(Z|UTC?|GMT|[ECMP][SD]T)(?![a-z])|:\d\d(\.\d+)?\s*([AP]M\s*)?[+-]\d/i;
/** The standard's format, or the same with a space before the time. Without a time, it's already in UTC. */
const ISO_DATE = /^(\d{4}|[+-]\d{6})(-\d\d){0,2}(?<time>[T ][\d:.]+)?$/;

function parse(given: unknown): number {
  const text = String(given);
  const iso = ISO_DATE.exec(text);
  if (iso !== null)
    return parseLocally(iso.groups?.['time'] === undefined ? text : `${text.replace(' ', 'T')}Z`);
  return parseLocally(ZONE.test(text) ? text : `${text} UTC`);
}

/** Returns the arguments that give the same date in any zone. */
function inUtc(args: unknown[]): unknown[] {
  if (args.length > 1) return [Reflect.apply(NativeDate.UTC, undefined, args)];
  return args.map((value) => (typeof value === 'string' ? parse(value) : value));
}

/** Returns a method that rearranges the words of `Thu, 01 Jan 2026 00:00:00 GMT`. */
function formatting(format: string): (this: Date) => string {
  return function () {
    return this.toUTCString().replace(/(\w+), (\d+) (\w+) (\S+) (\S+) GMT/, format);
  };
}

const [DATE, TIME] = ['$1 $3 $2 $4', '$5 GMT+0000 (Coordinated Universal Time)'];

for (const name of Object.getOwnPropertyNames(prototype).filter((one) => /^[gs]etUTC/.test(one)))
  Reflect.set(prototype, name.replace('UTC', ''), Reflect.get(prototype, name));

const UtcDate = new Proxy(NativeDate, {
  construct: (target, args, newTarget): Date => Reflect.construct(target, inUtc(args), newTarget),
});
Object.assign(prototype, {
  constructor: UtcDate,
  toDateString: formatting(DATE),
  toTimeString: formatting(TIME),
  toString: formatting(`${DATE} ${TIME}`),
  getTimezoneOffset(this: Date): number {
    return Number.isNaN(this.getTime()) ? NaN : 0;
  },
  getYear(this: Date): number {
    return this.getUTCFullYear() - 1900;
  },
  setYear(this: Date, year: number): number {
    return this.setUTCFullYear(new NativeDate(NativeDate.UTC(year)).getUTCFullYear());
  },
});
Object.assign(NativeDate, { parse });
Object.assign(globalThis, { Date: UtcDate });
