import { RequestReader } from '../../src/redis/request-reader.ts';
import type { RequestOrError } from '../../src/redis/request-reader.ts';
import { Session } from '../../src/redis/session.ts';
import type { SessionParts } from '../../src/redis/session.ts';

type Parts = Partial<SessionParts> & Pick<SessionParts, 'store'>;

/** Sends a pipeline in a new session, and returns the replies. */
export async function send(parts: Parts, requests: readonly RequestOrError[]): Promise<string[]> {
  const session = new Session(1, { info: () => Promise.resolve(''), ...parts });
  const answers: string[] = [];
  for await (const answer of session.answers(requests)) answers.push(answer.slice(0, -'\r\n'.length));
  return answers;
}

/** Like {@link send}, for inline commands. */
export function type(parts: Parts, ...lines: string[]): Promise<string[]> {
  const reader = new RequestReader();
  reader.push(Buffer.from(`${lines.join('\r\n')}\r\n`, 'latin1'));
  return send(parts, reader.take(lines.length));
}
