import type { Client, Host, NodeId } from '@lockstep/api';
import { DISKS, type DisksRpc } from './roster.ts';

/**
 * Returns the unique id of a multi-machine cluster. A later cluster on the same machines gets a different id. The
 * servers choose the id on the first request and store it. They use the disk id of the first server in the list that
 * has ever been up.
 *
 * @throws `Error` if no server responds.
 */
export async function identityOf(host: Host, servers: readonly NodeId[]): Promise<string> {
  const ask = async (
    question: (peer: Client<DisksRpc>) => Promise<string | undefined>,
  ): Promise<string[]> => {
    const answers = await Promise.allSettled(
      servers.map((id) => question(host.scope(DISKS).peer<DisksRpc>(id))),
    );
    return answers.flatMap((answer) => (answer.status === 'fulfilled' ? (answer.value ?? []) : []));
  };
  let [identity] = await ask((peer) => peer.identity(undefined));
  for (const server of servers) identity ??= (await ask((peer) => peer.diskOf(server)))[0];
  if (identity === undefined) throw new Error('no server is responding');
  await ask((peer) => peer.identity(identity));
  return identity;
}
