/* `Temporal.Now` reads the real clock without going through `Date`. */

/** The object whose functions {@link NOW_AT} replaces. It's empty if this Node was built without Temporal. */
export const TEMPORAL_NOW: object = typeof Temporal === 'undefined' ? {} : Temporal.Now;

function zoned(ms: number, zone: Temporal.TimeZoneLike = Temporal.Now.timeZoneId()): Temporal.ZonedDateTime {
  return Temporal.Instant.fromEpochMilliseconds(Math.floor(ms)).toZonedDateTimeISO(zone);
}

type Readings = {
  readonly [Name in Exclude<keyof typeof Temporal.Now, 'timeZoneId' | symbol>]: (
    ms: number,
    zone?: Temporal.TimeZoneLike,
  ) => ReturnType<(typeof Temporal.Now)[Name]>;
};

/** What each function of `Temporal.Now` returns at a given time. */
export const NOW_AT: Readings = {
  instant: (ms) => zoned(ms).toInstant(),
  zonedDateTimeISO: zoned,
  plainDateTimeISO: (ms, zone) => zoned(ms, zone).toPlainDateTime(),
  plainDateISO: (ms, zone) => zoned(ms, zone).toPlainDate(),
  plainTimeISO: (ms, zone) => zoned(ms, zone).toPlainTime(),
};
