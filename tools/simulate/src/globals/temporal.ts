/* `Temporal.Now` reads the real clock without going through `Date`. */

type ZonedDateTime = Record<'toInstant' | 'toPlainDateTime' | 'toPlainDate' | 'toPlainTime', () => object>;

/** The part of Temporal that we use. Our ES2023 types don't have it. */
interface TemporalParts {
  readonly Now: { timeZoneId(): string };
  readonly Instant: {
    fromEpochMilliseconds(ms: number): { toZonedDateTimeISO(zone: unknown): ZonedDateTime };
  };
}

const temporal = Object(Reflect.get(globalThis, 'Temporal')) as TemporalParts;

/** The object whose functions {@link NOW_AT} replaces. It's empty if this Node was built without Temporal. */
export const TEMPORAL_NOW: object = Object(temporal.Now);

function zoned(ms: number, zone: unknown = temporal.Now.timeZoneId()): ZonedDateTime {
  return temporal.Instant.fromEpochMilliseconds(Math.floor(ms)).toZonedDateTimeISO(zone);
}

/** What each function of `Temporal.Now` returns at a given time. */
export const NOW_AT: Readonly<Record<string, (ms: number, zone?: unknown) => object>> = {
  instant: (ms) => zoned(ms).toInstant(),
  zonedDateTimeISO: zoned,
  plainDateTimeISO: (ms, zone) => zoned(ms, zone).toPlainDateTime(),
  plainDateISO: (ms, zone) => zoned(ms, zone).toPlainDate(),
  plainTimeISO: (ms, zone) => zoned(ms, zone).toPlainTime(),
};
