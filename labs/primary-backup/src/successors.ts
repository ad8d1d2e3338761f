import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/test-harness/suite';
import { say } from './words.ts';

/** Says why none of these servers took over. A server that is down has no role. */
export function describeSuccessors(
  servers: readonly (readonly [NodeId, role: string | undefined])[],
): Sentence[] {
  const each = servers.map(([server, role]) => {
    if (role === undefined) return say('server is down', { server });
    if (role === 'spare') return say('still a spare', { server });
    return say(role === 'backup' ? 'still a backup' : 'old primary', { server });
  });
  const roles = servers.map(([, role]) => role);
  return roles.includes('spare') && !roles.includes('backup') ? [...each, say('no backup made', {})] : each;
}
