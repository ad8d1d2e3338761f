import type { Run, Span } from './run.ts';

/** The names in these groups of states come from the student's code, or are a store's keys. */
const FREELY_NAMED = /^(fields|entries|inspect|disk|writing|confirmed|returned)\//;

/** Reports whether a state is the role that the harness shows. */
export function isRoleState(name: string): boolean {
  return name.endsWith('/role') && !FREELY_NAMED.test(name);
}

/**
 * Finds the nodes of a failed run that led the same term or epoch, either at the same time or up to the failure. A
 * deposed leader of an earlier term is no fault. Maps each of their roles to the time from which it had a rival.
 */
export function rivalsIn(run: Pick<Run, 'view' | 'roles' | 'role' | 'endUs'>): Map<Span, number> {
  const rivals = new Map<Span, number>();
  if (run.view.failure === undefined) return rivals;
  const latest = new Map<string, Span>();
  for (const span of run.roles.filter(({ text }) => run.role(text).leads)) {
    // Each group counts its own terms. The names of its servers differ only in the last number or letter.
    const key = `${run.view.nodes[span.lane]?.replace(/(\d+|[a-z])$/, '')} ${span.text}`;
    const other = latest.get(key);
    latest.set(key, span);
    if (other === undefined || other.lane === span.lane) continue;
    if (span.fromUs >= other.toUs && span.fromUs < run.endUs) continue;
    rivals.set(span, span.fromUs);
    rivals.getOrInsert(other, span.fromUs <= other.toUs ? span.fromUs : other.fromUs);
  }
  return rivals;
}
