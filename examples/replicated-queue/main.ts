import { startHost } from 'lockstep/host';
import { createWriteStream } from 'node:fs';
import { startClient, startServer } from './queue.ts';

const servers = ['n1', 'n2', 'n3'];
const ports = (process.env['PORTS'] ?? '7101,7102,7103').split(',').map(Number);
const peers = Object.fromEntries(servers.map((id, i) => [id, { host: '127.0.0.1', port: ports[i] }]));
const [command, value] = process.argv.slice(2);

if (servers.includes(command)) {
  const id = command;
  // A server refuses any node that is in neither `peers` nor `callers`.
  const { host } = await startHost({
    id,
    address: peers[id],
    peers,
    callers: ['c1'],
    directory: `data/${id}`,
  });
  await startServer(host, servers);
} else if (command === 'dequeue' || (command === 'enqueue' && value !== undefined)) {
  const address = { host: '127.0.0.1', port: 0 };
  // On the terminal, the log would bury the answer.
  const log = createWriteStream('client.log');
  const { host, close } = await startHost({ id: 'c1', address, peers, directory: 'data/c1', log });
  const client = startClient(host, servers);
  if (command === 'enqueue') await client.enqueue(value);
  else console.log(await client.dequeue());
  await close();
} else {
  console.error('Usage: main.ts n1 | n2 | n3 | enqueue VALUE | dequeue');
  process.exitCode = 2;
}
