import type { BackupHeader } from '../backup/header.ts';
import { initialMembership } from '../groups/membership.ts';

/** Up to 1.4.0, a sharded store couldn't change its groups, so its backups don't list them. */
export function withMembership(header: BackupHeader): BackupHeader {
  if (header.kind.system !== 'shardkv' || header.membership !== undefined) return header;
  // One of the parts is the controller's.
  return { ...header, membership: initialMembership(header.groups.length - 1) };
}
