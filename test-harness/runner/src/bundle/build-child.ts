/*
 * The build child bundles submissions one at a time, and never evaluates them. A hostile source can crash the
 * bundler, for example with deep nesting. That ends only this process, so other submissions aren't affected.
 */
import { packText } from '@lockstep/sentences';
import { writeSync } from 'node:fs';
import { inputLines } from '../process/input-lines.ts';
import { hasCrashed, type BuildReply, type BuildRequest } from './build-request.ts';
import { bundleRequest } from './bundle-request.ts';

async function main(): Promise<void> {
  for (const line of inputLines()) {
    const reply = await bundleRequest(JSON.parse(line) as BuildRequest);
    send(reply);
    if (hasCrashed(reply)) break;
  }
  // Exit explicitly, since esbuild's own process may be stuck.
  process.exit(0);
}

function send(reply: BuildReply): void {
  const packed = reply.ok ? reply : { ...reply, message: packText(reply.message) };
  const bytes = Buffer.from(`${JSON.stringify(packed)}\n`);
  for (let sent = 0; sent < bytes.length;) sent += writeSync(3, bytes, sent);
}

void main();
