import { worded, type FailureReport, type LineIndex, type ReportRow } from '@lockstep/test-harness/trace';
import { said, type Io } from '../terminal/io.ts';

/** The most places in a short report. The page and `replay` have the others. */
const MAX_PLACES = 5;

/** How many of them may be lines that the evidence quotes. */
const MAX_QUOTED = 2;

const PLACE = /[^\s():（），]{1,200}\.[cm]?[jt]s:\d+/g;

/** Limits the places that a short report names. Whatever asks first gets them. */
export class PlaceLimit {
  readonly #kept = new Set<string>();

  /** Takes the places in a text, if there is room for all of them. */
  readonly admits = (text: string): boolean => {
    const places = text.match(PLACE) ?? [];
    if (new Set([...this.#kept, ...places]).size > MAX_PLACES) return false;
    for (const place of places) this.#kept.add(place);
    return true;
  };

  /** Returns the report without the places that don't fit. */
  shorten(io: Io, report: FailureReport, index: LineIndex): FailureReport {
    const { summary, profile, ran = [] } = report;
    // A place outside parentheses is a part of its sentence, which can't do without it.
    const bare = report.rows.map(({ text }) => withPlaces(io, text, () => false));
    for (const text of [summary, ...bare]) this.admits(text);
    const costs = profile?.rows.filter(({ cells }) => this.admits(cells.join(' '))) ?? [];
    const stack = report.stack?.split('\n').filter(this.admits).join('\n');
    const quoted = [...new Set(report.rows.flatMap(({ line }) => line ?? []))];
    for (const line of quoted.slice(0, MAX_QUOTED)) this.admits(index.nameOf(line));
    const shorten = (row: ReportRow): ReportRow => ({ ...row, text: withPlaces(io, row.text, this.admits) });
    const notes = ran.flatMap((row) => (this.admits(row.text.match(PLACE)?.[0] ?? '') ? shorten(row) : []));
    const rows = report.rows.filter(({ line }) => line === undefined || this.admits(index.nameOf(line)));
    return {
      ...report,
      profile: profile && { ...profile, rows: costs },
      stack,
      ran: notes,
      rows: rows.map(shorten),
    };
  }
}

/** Filters the places that a sentence can do without: lists such as `(a.ts:1 ← b.ts:2)`, and the line of a reply. */
function withPlaces(io: Io, text: string, isKept: (place: string) => boolean): string {
  let rest = text.replaceAll(
    /( \(|（)((?:[^\s():（）]+\.[cm]?[jt]s:\d+(?: ← )?)+)([)）])/g,
    (_, open: string, list: string, close: string) => {
      const all = list.split(' ← ');
      // A caller alone would read as the line that did it.
      const end = all.findIndex((place) => !isKept(place));
      const places = end < 0 ? all : all.slice(0, end);
      return places.length === 0 ? '' : open + places.join(' ← ') + close;
    },
  );
  for (const line of rest.match(PLACE) ?? [])
    if (!isKept(line))
      rest = rest.replace(
        said(io, worded(` from ${line}`, { id: 'follow/from a line', values: { line } })),
        '',
      );
  return rest;
}
