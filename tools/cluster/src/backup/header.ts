import * as z from 'zod/mini';
import type { Membership } from '../groups/membership.ts';
import type { BackupKind } from '../messages.ts';

/** The limits of a backup. */
export const BACKUP_LIMITS = {
  headerBytes: 1_048_576,
  /** A server holds its group's data in memory. This is over three times the largest store, for the log on top. */
  groupBytes: 2_000 * 1_048_576,
  /** The highest number of a group. A cluster reserves addresses for every number that it has used. */
  groups: 10_000,
} as const;

/** The header of a backup. */
export interface BackupHeader {
  /** When it was taken, in ISO 8601. */
  readonly taken: string;
  readonly kind: BackupKind;
  /** The id of the source cluster. Its clones have the same id, and only receipts tell them apart. */
  readonly history: string;
  /** The groups, if this is a sharded store. */
  readonly membership?: Membership;
  /** The parts that follow, in this order. */
  readonly groups: readonly BackupPart[];
}

/** One group's log. */
export interface BackupPart {
  readonly group: string;
  /** The index of the last command in the previous backup, or 0 for a full backup. */
  readonly from: number;
  /** The last command in it. */
  readonly index: number;
  readonly term: number;
  readonly bytes: number;
  /** With `index`, this is the part's receipt; see receipts.ts. Releases up to 2.0.0 issued none. */
  readonly series?: string;
  /** The series of the part that this one extends. */
  readonly fromSeries?: string;
}

const count = z.int().check(z.minimum(0));
const groupNumber = count.check(z.maximum(BACKUP_LIMITS.groups));

const HEADER = z.object({
  taken: z.string(),
  kind: z.object({
    // `restore` names its default folder after the system.
    system: z.string().check(z.regex(/^[a-z]+$/)),
    servers: z.exactOptional(z.array(z.string())),
    code: z.record(z.string(), z.string()),
  }),
  history: z.string(),
  membership: z.exactOptional(
    z.object({
      founded: groupNumber,
      members: z.array(groupNumber),
      highest: groupNumber,
      changing: z.exactOptional(groupNumber),
    }),
  ),
  groups: z
    .array(
      z.object({
        group: z.string(),
        from: count,
        index: count,
        term: z.number(),
        bytes: count.check(z.maximum(BACKUP_LIMITS.groupBytes)),
        series: z.exactOptional(z.string()),
        fromSeries: z.exactOptional(z.string()),
      }),
    )
    .check(z.minLength(1), z.maxLength(BACKUP_LIMITS.groups + 1)),
});

/** @throws `Error` if a field is missing, has the wrong type, or is past a limit. Its message names the field. */
export function toHeader(value: unknown): BackupHeader {
  const { data, error } = HEADER.safeParse(value);
  if (data !== undefined) return data;
  const [issue] = error.issues;
  const field = issue?.path.join('.') || 'the header';
  throw new Error(
    issue?.code === 'too_big' ? `${field} is past the limit of ${issue.maximum}` : `${field} is invalid`,
  );
}
