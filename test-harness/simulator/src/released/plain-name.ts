/**
 * Plainer names for bounds. Configurations, results and bug files refer to a released bound by its name, so that name
 * can't change. Give a new bound a plain name instead of adding it here.
 */
const PLAIN_NAMES: Readonly<Record<string, string>> = {
  // Raft, Paxos and Zab.
  'bytes after a follower has caught up, while late refusals come in': 'bytes sent after late rejections',
  'bytes after thirty commands were acknowledged, while late acknowledgements come in':
    'bytes sent after late replies',
  'bytes for a server that was away': 'bytes to catch up after a restart',
  'calls for a command': 'calls per command',
  'calls for a new leader': 'calls to elect a new leader',
  'calls for a server that was away': 'calls to catch up after a restart',
  'calls for each of many commands': 'calls per command in a burst',
  'calls until the first leader is seen': 'calls to elect the first leader',
  'more calls in an idle second than at first': 'extra calls per idle second',
  'ms for a command': 'ms per command',
  'ms for each command': 'ms per command',
  'ms until a new leader takes commands': 'ms until a new leader takes over',
  'ms until it has committed one': 'ms until a new leader commits',
  'ms until it is up to date': 'ms to catch up after a restart',
  // The key/value store.
  'Raft’s calls for a get': 'Raft calls per get',
  'Raft’s calls for a get, 64 at a time': 'Raft calls per concurrent get',
  'Raft’s calls for a put, 64 at a time': 'Raft calls per concurrent put',
  'Raft’s calls for a read': 'Raft calls per read',
  'Raft’s calls for a read, 64 at a time': 'Raft calls per concurrent read',
  'Raft’s calls for a read, one at a time': 'Raft calls per sequential read',
  'bytes kept of a past client': 'bytes kept per finished client',
  'bytes of the snapshot': 'bytes in the snapshot',
  'bytes of the snapshot for 100 more puts': 'snapshot bytes added by 100 puts',
  'bytes of the snapshot for a past client': 'snapshot bytes per finished client',
  'bytes taken over a planned restart': 'bytes saved for a planned restart',
  'calls for a put': 'calls per put',
  'calls for a put, one at a time': 'calls per sequential put',
  'calls of any kind for a read': 'total calls per read',
  'milliseconds for a put': 'ms per put',
  'ms for a put': 'ms per put',
  'ms for an operation': 'ms per operation',
  'writes to disks for a get': 'disk writes per get',
  'writes to disks for a read': 'disk writes per read',
  // The sharded store.
  'bytes kept of what is over': 'bytes left by finished requests',
  'bytes on the disk of a server that has no shard': 'bytes on a server with no shards',
  'calls a second of a server': 'calls per second per server',
  'calls a second of a server, while a group is down': 'calls per second while a group is down',
  'calls a second of a server, with everything in place': 'calls per second after shards have moved',
  'calls of a server in a second at rest': 'calls per second by an idle server',
  'ms for an operation on a shard that does not move': 'ms per operation on an unmoved shard',
  // Dynamo.
  'bytes on all disks, by those of the values': 'disk bytes per byte of data',
  'bytes sent by equal copies': 'bytes sent between synced replicas',
  'bytes sent to make ten keys equal': 'bytes sent to sync ten keys',
  'fullest disk, by the mean of all': 'times the average disk usage',
  'members that a set gives twice': 'duplicate set members',
  // MapReduce.
  'attempts beyond one for each task': 'extra task attempts',
  'backup tasks though none were asked for': 'unrequested backup tasks',
  'backup tasks though none were needed': 'unnecessary backup tasks',
  'bytes of intermediate data in memory between two writes': 'bytes of buffered map output',
  'bytes with the combiner, % of those without': 'percent of the traffic without a combiner',
  'input bytes done in the end': 'input bytes done after the job',
  'map calls beyond one for each record': 'repeated map calls',
  'map calls for each record': 'map calls per record',
  'map tasks of two workers, ms': 'ms to map with two workers',
  'map tasks that run': 'running map tasks',
  'ms of a job on several machines': 'ms for a job on several machines',
  'reduce calls beyond one for each key': 'repeated reduce calls',
  'reduce calls for each key': 'reduce calls per key',
  'reduce calls on keys whose output was committed': 'reduce calls for committed keys',
  'reduce tasks of two workers, ms': 'ms to reduce with two workers',
  'time with backup tasks, % of that without': 'percent of the time without backup tasks',
  // Primary-backup.
  'bytes of an idle second': 'bytes per second while idle',
  'bytes on the channel for one of the log': 'channel bytes per byte of log',
  'messages of an idle second': 'messages per second while idle',
  'ms that a client waited during the copy': 'ms of client delay during the copy',
  'packets off the card that the guest did not have': 'packets waiting for the guest',
  // The shopping carts of `lockstep compare`.
  '% of them answered within a second': '% answered within a second',
  '% of those where the network was cut off': '% answered on the minority side',
  'ms for an answer': 'median latency in ms',
  'ms for the slowest in a hundred': '99th percentile latency in ms',
  'removed things that came back': 'removed items that came back',
  'things that were lost': 'lost items',
};

/** Returns the name that people see for a bound. Any other property's name is returned unchanged. */
export function plainName(name: string): string {
  return (Object.hasOwn(PLAIN_NAMES, name) ? PLAIN_NAMES[name] : undefined) ?? name;
}
