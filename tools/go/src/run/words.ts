import { violations } from '@lockstep/test-harness/suite';

const PROPERTIES = {
  'log size': { headline: 'too much stored data' },
  'no deadlock': { headline: 'deadlock' },
  shutdown: { headline: 'still running after Kill', isLimit: true },
  'snapshot kept': { headline: 'lost snapshot' },
  'snapshot size': { headline: 'too much stored data' },
  speed: { headline: 'too slow' },
} as const;

const ENGLISH = {
  'no crash/exit': '{node} crashed: {error}',
  'no crash/Kill': '{node} crashed after the test had called Kill(): {error}',
  'no deadlock/Kill': 'Kill() on {node} has been blocked for {seconds} s',
  'shutdown/Submit': [
    "{calls} calls of Submit on {node} were still waiting {seconds} s after Raft's Kill(). Make Raft close applyCh, ",
    'and make Submit return when it does.',
  ],
  'shutdown/sends':
    "{node} still sends {method} {seconds} s after Kill(). MIT's tester reconnects it, so check killed() in loops.",
  'bounded work/runaway': 'the servers did far more work than this test needs, so the test ended early',
  'not implemented/silent':
    'No server has sent an RPC. Make must start a goroutine that calls an election after a timeout.',
  'not implemented/Start': 'Start() on {node} returned index -1 and true, as the skeleton does',
  'not implemented/clerk': '{operation} on {node} returned without sending an RPC, as the skeleton does',
  spins: [
    'The loop at {place} on {node} runs without blocking. That makes tests slow. ',
    'Wait on a channel or a sync.Cond, or sleep for 10 ms without holding a lock.',
  ],
  polls: [
    '{node} polls at {place}: it woke there {count} times in {time}. That makes tests slow. ',
    'Wait on a channel or a sync.Cond, or sleep for 10 ms without holding a lock.',
  ],
  blank: '{name} ({place}) is still empty, as in the skeleton, and this test needs it.',
  'no Save': 'No server has saved anything in its Persister. Begin with persist() and readPersist().',
  'no snapshots': 'No server has saved a snapshot in its Persister, so the log only grows.',
  'no handover': 'No group has sent an RPC to another group, so no shard was handed over.',
  'progress/gave up':
    '{node} crashed after a clerk had waited for {seconds} s: {error}. A clerk should keep retrying.',
  'progress/healed':
    'No clerk of the minority got an answer within {seconds} s after the partition had healed',
  'progress/slow':
    "An operation took {ms} ms on average. MIT's test has 800 of them and 120 s, so the limit is {limit} ms.",
  'progress/time limit': "The test didn't finish within {seconds} s",
  'snapshot kept/never': '{node} saved no snapshot, although 200 more commands were committed.',
  'unsupported call': "The code calls {name}, which only MIT's tester supports. Delete that call.",
  'file not named': [
    'The code looked for {path}, but Lockstep supplies a file only if the code has its path in a string. ',
    'Write it out, as in os.Open("data/peers.json").',
  ],
  'file not packed': [
    'The code reads {path}, but Lockstep supplies no hidden files and no links, and only 1 MiB for each file ',
    'and 4 MiB in all. Put what the code needs into a small, plain file.',
  ],
  'file outside':
    "The code looked for {path}, which is outside the solution. Move that file into the package's folder.",
  'file from caller':
    "The code looked for {path}, but that source folder has another path here. Use a path from the package's folder.",
  'not in WebAssembly':
    "The code used {call}, which works on Linux, but not in Lockstep's WebAssembly. Do without it.",
  'other type': [
    "The code checks whether a command or a result has the type {type}, as in MIT's tests. Lockstep's have other ",
    'types, so pass them on without looking inside.',
  ],
  'disk limit': 'Lockstep has room for only {mib} MiB of files. Write less, or remove old files.',
  'file limit': 'Lockstep lets a job create only {count} files.',
  doubt: 'go test might not fail here. {reason}',
  'other operations': "The store was still answering, and MIT's test may need fewer operations than ours.",
  'still calling':
    "Raft was still sending RPCs, so the call may have returned later. Don't hold a lock during a Call.",
  'memory limit': 'A server has only {mib} MiB of memory in Lockstep.',
  'stack limit':
    "A goroutine's stack has only 256 KiB in Lockstep. An endless recursion crashes go test too.",
  'late Register':
    'Servers that share a process also share their registered types. Call Register in an init function.',
  'globals/changed': [
    "One machine changed the global variable {name}, and another used it. They share it in MIT's tester, ",
    'but here each has a copy.',
  ],
  'globals/environment': [
    "One machine changed the environment, and another read it. They share it in MIT's tester, ",
    'but here each has a copy.',
  ],
  'globals/addresses': [
    "Several machines used a pointer's address as a value. In MIT's tester, different objects have different ",
    'addresses, but here each machine has its own memory.',
  ],
  'globals/map': [
    "The servers share the global map {name} in MIT's tester, and Go crashes only if two use it at the same ",
    "instant. Guard it with a global mutex, or move it into the server's struct.",
  ],
  'globals/lock':
    "One machine changed a global integer while another held the global lock {name}, which isn't shared here.",
  'globals/unset':
    "Only other machines had set the global variable {name}. They share it in MIT's tester, but here each has a copy.",
  basics: 'The test ends its faults, and checks that the code works without them.',
  'no deadlock/GetState': 'GetState() on {node} has been blocked for {seconds} s',
  'no deadlock/Start': 'Start() on {node} has been blocked for {seconds} s',
  'labgob/Encode': 'A call of Encode returned an error: {what}.',
  'labgob/Decode': 'A call of Decode returned an error: {what}.',
  'labgob/lower case': "labgob drops the field {what}, because its name isn't capitalized.",
  'labgob/not zero':
    "labgob decodes into {what}, which isn't zero. A field keeps its old value if the sender's is zero.",
  'labgob/kept old':
    "{what} kept its old value, because gob doesn't send a field that is zero. Decode only into a zero value.",
  'labgob/old value':
    "This may be harmless: {field} kept its old value in a Decode, because gob doesn't send a zero field.",
  'contract/error': "{operation} on {node} returned the error {error}, which a clerk's caller must never see",
  'contract/ErrMaybe': '{operation} on {node} returned ErrMaybe, but the next Get found version {found}',
  'contract/no-op': [
    "{node} applied {command} at index {index}, but the test never passed that to Start. MIT's test expects only ",
    "its own commands there, so a leader can't append a no-op.",
  ],
  'contract/Leader': "A clerk's Leader() returned {leader}, which isn't the index of a server",
  'contract/not OK':
    "A Put of the current version didn't return OK, although there were no faults and no other clerks",
  'contract/needless ErrMaybe':
    '{operation} returned ErrMaybe, although there were no faults and no other clerks. If a retry gets OK, return OK.',
  'contract/ErrNoKey':
    "A Put returned ErrNoKey for a key that exists. If the versions don't match, return ErrVersion.",
  'no snapshot at boot':
    '{node} skipped the start of its log, and its Persister had no snapshot when it restarted.',
  'asks GetState':
    'The test learns who leads only from GetState(). If the server did step down, check what GetState() returns.',
  'retry got ErrVersion': '{operation} returned ErrVersion, although its clerk had sent it more than once.',
  'return ErrMaybe':
    'A clerk retries until a server answers, and returns ErrMaybe exactly if a retry gets ErrVersion.',
  'no such key': '{operation} returned ErrNoKey, which counts as a rejection.',
  'handler stuck':
    "{node}'s handler of {method} hasn't returned for {seconds} s, so {caller} is still waiting in Call.",
  'handler blocks': 'A handler on {node} blocked here, and never woke up.',
  'Call waits':
    "Every handler must return. As in MIT's labrpc, Call waits for it while the server is up and connected.",
  paused:
    'Lockstep paused a goroutine on {node} for {ms} ms before the Lock at {place}. Meanwhile, others changed {fields}.',
  'paused before a deadlock': [
    'Lockstep paused a goroutine on {node} for {ms} ms before the Lock at {place}, as a busy machine can. ',
    'Meanwhile, another one began to wait for a lock. go test rarely shows this, because the gap is usually tiny.',
  ],
  'called from': '{place} (called from {caller})',
  'pauses are rare': [
    'Without our pauses, this run passes. A busy machine can pause there too, but go test rarely shows this, because ',
    'the gap usually lasts only microseconds. Check what your code assumes is unchanged after that Lock.',
  ],
  'both lead': '{other} and {node} both became the leader of term {term}, which is a bug in your Raft.',
  won: '{node} became the leader of term {term}.',
  'test Raft first': 'Run the tests of the raft lab first.',
  'write replaced':
    '{node} said that {write} succeeded, but dropped that entry before a majority had saved it.',
  'snapshot arrived': "{node} received {from}'s snapshot.",
  restarted: '{node} restarted.',
  'speed/slow': 'A Put took {ms} ms on average, and the limit is {limit} ms.',
  'speed/slowest': "One Put took {ms} ms, and MIT's test panics if any takes {limit} ms.",
  'log size/large':
    "{node}'s Raft state takes at least {bytes} bytes in gob, and the limit is {limit}, with maxraftstate = {max}.",
  'snapshot size/large':
    "{node}'s snapshot takes at least {bytes} bytes in gob, for one key and one clerk. The limit is {limit}.",
  'snapshot size/unwanted': '{node} saved a snapshot, although maxraftstate is -1',
} as const;

/** The sentences for failures that only Go solutions have. */
export const GO = violations('go', ENGLISH, PROPERTIES);

export const { broken, say } = GO;
