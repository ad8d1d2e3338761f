import type { Finding } from '@lockstep/test-harness/explain';

/** Returns all of a finding's sentences in one line. A mistake starts with its title in brackets. */
export function textOfFinding({ wrong, summary, evidence = [], rule }: Finding): string {
  const sentences = [
    summary,
    ...evidence.map((one) => (one && 'sentence' in one ? one.sentence : one)),
    rule,
  ];
  return `[${wrong?.title ?? ''}] ${sentences.filter(Boolean).join(' ')}`;
}
