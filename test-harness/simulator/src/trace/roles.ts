import type { Phrase } from '@lockstep/sentences';
import { isPhrase } from './bounded.ts';

/** The value of a state whose name ends in `/role`. */
export interface Role {
  /** For example `leader`, `primary`, `candidate` or `follower`. */
  readonly name: string;
  /** Whether the node decides for the others. */
  readonly leads: boolean;
  /** The term or epoch, or 0 if there is none. */
  readonly epoch: number;
}

/**
 * Returns the role that a lab shows. The role's name is the id of the sentence in the `role` placeholder. Without
 * that placeholder, it's the id of the whole sentence. If the lab shows a plain text, that text is the name.
 */
export function roleOf(shown: string | Phrase): Role {
  const values = typeof shown === 'string' ? {} : shown.values;
  const { role = shown, term, epoch = term } = values;
  const name = isPhrase(role)
    ? role.id.slice(role.id.indexOf('/') + 1)
    : typeof role === 'string'
      ? role
      : '';
  const leads = name.startsWith('leader') || name.startsWith('primary');
  return { name, leads, epoch: typeof epoch === 'number' ? epoch : 0 };
}
