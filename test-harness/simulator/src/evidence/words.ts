import { sentences } from '@lockstep/sentences';
import { WRITE_WORDS } from './write-words.ts';

/** Sentences that explain the cause of a violation. */
export const EVIDENCE = sentences('evidence', {
  sentences: '{parts }',
  uncaught: '{node} threw {error}, and nothing caught it{place}',
  place: ' ({frame})',
  'no explanation': "Lockstep couldn't look for the cause because of a bug in Lockstep or the suite: {error}",
  // A value on the disks.
  'never written': '{value} was never written to a disk.',
  'lost in a crash': '{value} never reached a disk: {node} crashed at {at} before its write had finished.',
  'first dropped': '{node} was the first to drop {value}: {write}.',
  'only copy dropped': '{node} dropped the only copy of {value}: {write}.',
  'last dropped': '{node} dropped the last copy: {write}.',
  'seen, then lost': [
    'A client had already read {other}, but {node} crashed at {at} before writing that value to disk. {node} ',
    'may then have reused the same version number for {value}.',
  ],
  'still stored': '{value} is still on disk on {nodes, }.',
  stored: '{value} is on disk on {nodes, }, and no server has dropped it.',
  'only stored': '{value} is on disk on {nodes, }, and never reached another disk.',
  'stored then': 'At the time of the read, {value} had been written to disk on {nodes, }.',
  'written only later': 'No server had written {value} to disk at the time of the read.',
  'stored again': '{node} dropped {value} at {dropped}, then stored it again: {write}.',
  'stored late': 'Although {other} had dropped {value} at {dropped}, {node} stored it later: {write}.',
  'marker kept': 'Until then, the server still had "{key}" on disk, with the value {content}.',
  'marker deleted': 'The server had deleted "{key}" at {at}, so it no longer had a record of the removal.',
  'restarted with marker': '{node} had restarted at {at}, so check that it loads that key when it boots.',
  'never dropped': '{nodes, } never dropped {value} from disk.',
  overwrote: 'at {at}{trigger}, it overwrote "{key}" with {content}',
  replaced: 'at {at}{trigger}, it overwrote "{key}"',
  wrote: 'at {at}{trigger}, it wrote "{key}"',
  deleted: 'at {at}{trigger}, it deleted "{key}"',
  'on a request': ', while handling {method}() from {from}',
  'on a reply': ", while handling {from}'s reply to {method}()",
  'on an operation': ', during {operation}',
  'has it': '{node} does have the value on its own disk, under "{key}".',
  'never sent on': '{others, } never received the value, so the only copies are on {holders, }.',
  'never stored elsewhere': '{others, } never stored the value, so the only copies are on {holders, }.',
  'holders restarted': [
    '{nodes, } restarted after storing it, so check that a server loads all of its keys when it boots, ',
    'including those that it must hand off.',
  ],
  'holds instead': 'On disk, "{key}" contains {content} on {node}, but {theirs} on {other}.',
  'holds nothing': '{node} has no "{key}" on disk. On {other}, that key contains {theirs}.',
  'being dropped': "{node} has dropped the value, in a disk write that hasn't finished yet: {write}.",
  'last calls to': 'The last calls that {node} answered: {parts; }.',
  'elected without': '{node} became leader at {at} without {value} on its disk.',
  'replies before': 'Before that, {node} had received replies to these calls: {parts; }.',
  'request of an old leader': [
    '{node} was already in term {later} at {at}, but {from} had sent that {method} request as the leader of ',
    'term {term}. Check that servers reject requests from earlier terms.',
  ],
  'repliers had it': '{nodes, } already had {value} on disk when replying.',
  'never got it': '{node} never received the value in any request or reply.',
  'got it in a reply': '{node} received the value at {at}, when {from} replied to its {method} call.',
  'got it in a request':
    '{node} received the value at {at} in a {method} request from {from}, but has not stored it.',
  'got it just now': '{node} received the value at {at} in a {method} request from {from}.',
  'got for a key': 'At {at}, {node} received this for {key} from {from}: {data}.',
  'sent for a key': 'At {at}, it sent this for {key} to {to}: {data}.',
  'only in memory': 'So {node} had the value in memory, but not on disk.',
  'not merged': [
    "{node} didn't restart in between. Check that its merge keeps both ",
    'the new values and their metadata, such as clocks, and that it then saves the result.',
  ],
  'confirmed early':
    'When the write was confirmed at {at}, only {nodes, } had stored {value}, but the quorum is {quorum}.',
  'reply ignored': [
    "{from} sent {value} in its reply to {node}'s {method} call, but {node} left it out of its answer. Check that ",
    'a read merges all the replies from its quorum.',
  ],
  entry: 'On {node}, the disk entry "{key}" contains {content}.',
  overwritten:
    '{node} was the first to replace {value} with other values. It happened in this write: {write}.',
  'in that message': [
    'That message had this for {key}: {data}. Check whether its metadata claims writes that the writer never ',
    'saw, and whether the merge drops only the versions that the metadata covers.',
  ],
  'old context': [
    'That client had read {other} before {node} deleted "{key}" at {at}. {node} created the key again for ',
    '{value}. Check that a server never reuses the version numbers that such an old context covers.',
  ],
  'down when dropped': [
    'Only {holders, } had ever stored the value, and the following servers were down at that time: {nodes, }. ',
    'Check that a server keeps a key until it has handed it off, however long that takes.',
  ],
  'got it': "{node} received the value from {from} at {at} ({method}), but doesn't have it on disk.",
  'was down': '{node} was down from {from} to {to}.',
  'no calls from holders': 'Since {at}, no request from {holders, } has reached {node}.',
  'calls from holders':
    'Since {at}, {node} has received only these kinds of calls from {holders, }: {methods, }.',
  'keep retrying':
    'Check that a server keeps sending a write until its peers have it, however long they were unreachable.',
  'stored after its successor': [
    "At {at}, a client replaced or removed {value} on {node}, which hadn't stored that value yet. {node} stored it ",
    'later: {write}.',
  ],
  'check the context':
    "Check that a write records the client's whole context, including versions that haven't arrived yet.",
  'check the merge': 'Check that a merge ignores versions that the server has already seen and replaced.',
  'last marker': 'It had last written that entry {age} earlier, as {content}.',
  'deleted before a holder': [
    'At the time of the deletion, the value was still on disk on {nodes, }. A server must keep a tombstone until ',
    'all servers know about this removal, including stand-ins and servers that are away.',
  ],
  'deleted before a message': [
    'No disk had the value at the time of the deletion, but an old message can still bring it back. A server must ',
    'keep a tombstone until no such message can arrive.',
  ],
  'restarted after dropping': [
    '{nodes, } restarted after dropping the value. Check that a server loads its tombstones when it boots, and ',
    'still sends them to the others.',
  ],
  'many copies':
    'The value {value} of "{key}" belongs on {copies} of the servers, but {count} still store it: {nodes, }.',
  'few copies': 'For example, the value {value} of "{key}" is stored only on {nodes, }.',
  'no other copy': 'No other server ever stored it.',
  'copy dropped': '{node} dropped its copy: {write}.',
  'answered too early':
    "{from} answered the last {method} call at {at}, but didn't write {value} to disk until {stored}.",
  'rejected, then stored': [
    'The write of {value} was rejected at {reported}. A copy of that request reached {node} at {at}, and it took ',
    'effect then. Check that servers remember rejections too, even after a restart.',
  ],
  'rejected in doubt': [
    'At {reported}, {client} reported that the write of {value} was rejected, although it had no reply saying ',
    'so. {node} stored the value at {at}.',
  ],
  // The servers of a replicated log.
  'last write': '{node} had last written to disk at {at}, and that write contained {what}.',
  'large write ended': [
    'The write that stored the previous entry, at {at}, contained {what}. Check that {node} stores every entry ',
    'of a large batch.',
  ],
  discontinued: 'The last {method} call to {to}: {call}.',
  'handled a request': 'At {at}, {node} was handling this request from {from}: {method} {request}.',
  'handled a reply': 'At {at}, {node} was handling the reply to this call: {call}.',
  'sent long before': 'That message was late: the request had been sent {age} earlier.',
  'slow reply': 'That reply arrived {age} after the request was sent.',
  'leader has it':
    '{node} is the leader, so check that it recovers its whole log before it accepts or applies commands.',
  'stored in a term': '{node} was in term {term} when it stored {value}.',
  'answered without storing':
    '{node} answered a request that carried the value, but never stored the value: {call}.',
  'voter restarted': [
    '{node} had restarted {age} before it replied. If it compares logs correctly, check that it loads its log ',
    "before it answers, and that deleted entries don't reappear after a restart.",
  ],
  'request after stepping down': [
    '{from} had led term {term}, but was no longer the leader when it sent that {method} request at {at}. Check ',
    'its role and term again after each await.',
  ],
  'has the entries': '{node} has the entries that it needs on disk, up to index {index}.',
  'lacks the entry': "{node} doesn't have the entry for index {index} on disk.",
  'has a hole':
    "{node} doesn't have the entry for index {index} on disk, although it has later ones, up to index {last}.",
  'leader lacks the entry': "The leader, {node}, doesn't have the entry for index {index} on its own disk.",
  'dropped the entry': 'It had stored that entry, but dropped it: {write}.',
  'applied, never written':
    '{node} had applied index {index} before it crashed, but that entry never reached its disk.',
  'counting down': [
    'It took {count} {method} calls from {from} to {to} for "{field}" to go down from {start} to {end}. Check ',
    'that a leader backs up in larger steps, and retries at once.',
  ],
  'same reply': 'Since {at}, {to} has given the same reply to all {count} {method} calls from {from}.',
  'always empty': 'The list "{field}" was empty in all of those calls.',
  'kept its term': [
    '{node} stayed in term {own} after it received a request from {from}, which was in term {term}: at {at}, ',
    '{call}. While the test waited, servers ignored a higher term {count} times.',
  ],
  'adopt the term':
    'A server must adopt a higher term even if it rejects the request, unless the request is only a probe.',
  'loyal followers': [
    '{leader} was still the leader of term {term}. If followers ignore other servers while they have a leader, ',
    "that leader must step down when it can't reach a majority.",
  ],
  'still sends': [
    '{node} led term {term} and has stepped down since, but it still sends {method}: {call}. Either a timer or ',
    'loop from that term is still running, or {node} is stuck trying to become leader again.',
  ],
  'short leaders': [
    '{count} elections succeeded, but each leader stepped down within {ms} ms. The last one was {node}, which ',
    'stepped down at {at}.',
  ],
  'no message': [
    "It wasn't handling a message then. Check its timers, including those from earlier terms, and the code that ",
    'runs after a disk write or a failed call.',
  ],
  'never takes over': [
    '{node} has been in term {term} since {at} and keeps getting replies, but it never becomes leader. Check ',
    'what it is waiting for. Its last call: {call}.',
  ],
  'never ran': [
    '{nodes, } never started an election while {from}, {sender}, kept sending {method}. Check that the election ',
    "timer is running, and that a rejected request doesn't reset it.",
  ],
  'an old leader': 'the leader of the older term {term}',
  'not a leader': 'which was not a leader',
  'slow replies': [
    'In the second half of the wait, every reply took at least {ms} to arrive. Check that your calls and ',
    'elections wait that long.',
  ],
  'split votes': [
    'In {count} of {terms} terms, several servers started their elections within {ms} ms of each other. Check ',
    'that election timeouts are random.',
  ],
  'free voters': [
    'These requests reached servers that were still in an earlier term, and so had not yet supported anyone in ',
    'the new one: {parts; }. If the replies are rejections, check how a server decides, and that it clears its ',
    'old choice in a new term. Otherwise, check how the sender counts the replies.',
  ],
  'no new term': [
    'No server has moved to a new term since {at}. Check that servers keep starting elections, and that their ',
    "timeouts don't grow without limit.",
  ],
  'no new term despite calls':
    'No server has moved to a new term since {at}, although the servers keep calling each other.',
  'applied as a follower':
    "{node} isn't the leader. Check how it learns that an entry is committed: having the entry isn't enough.",
  'reply from an old term': [
    'At {at}, {node} received a reply from {other} to a request that it had sent in term {sentIn}, but it is now ',
    "in term {term}. Check that it doesn't count replies from an earlier term.",
  ],
  'not carried': [
    "That request didn't carry the entry. Check which entries the leader treats as acknowledged by that reply, ",
    'and that a follower confirms only the entries on its disk.',
  ],
  'answered repeatedly': '{other} answered {count} times, but must count as only one server.',
  'count the votes': [
    'Check how {node} decides that it has won: it needs more than half of all servers, including those that ',
    "don't reply.",
  ],
  'count the copies':
    'Check how {node} decides that an entry is committed: more than half of all servers must have that entry.',
  'old votes': 'Also check that {node} starts counting from scratch in each term.',
  'old progress': [
    "{node} also led term {term}, so check that it resets what it knows about its followers' logs when it wins ",
    'again.',
  ],
  senders: 'Who sent {method}: {parts; }.',
  'sent as leader': '{count} from {node}, the leader of term {term}',
  'sent as another': "{count} from {node}, which was in term {term} and wasn't the leader",
  'largest call': 'The largest request from {from} to {to} had {bytes} bytes: {call}.',
  'sent alike': '{from} sent that same request to {to} {count} times.',
  'reply before': 'Before that, the last reply from {to} had reached {from} at {at}: {call}.',
  'first calls': 'The first calls from {from} to {to} in that period: {parts; }.',
  'busiest link': '{from} sent {count} of them to {to}, most recently: {parts; }.',
  'same request': '{from} sent the same request to {to} {count} times: {call}.',
  'not leading': [
    "{from} sent {method} while it wasn't the leader. Check how often it retries, and that its loops stop when ",
    'an election or its leadership ends.',
  ],
  'led often': [
    '{from} has become leader {count} times since it booted. Check how often it sends, and that its timers from ',
    'earlier terms have stopped.',
  ],
  // Two winners of one election.
  'answered both': '{node} answered both {first} and {second}: {parts; }.',
  'answered its rival': '{node} answered {other}, although it was a candidate itself: {call}.',
  'restart between answers': [
    '{node} restarted in between, at {at}. Check that it writes its choice to disk before it replies, and reads ',
    'that choice back when it boots.',
  ],
  'restart with a disk':
    '{node} restarted in between, at {at}, but its disk still had what it had written: {parts; }. {conclusion}',
  'key with content': '"{key}" contained {content}',
  'choice on disk':
    'That data mentions {first}. Make sure that {node} loads it at boot and checks it before replying.',
  'no name on disk': "That data doesn't mention {first}, so {node} may have forgotten its first choice.",
  'no restart between answers':
    "{node} didn't restart in between, so look for code that clears or ignores its first choice.",
  'nobody answered both': 'No server answered both winners, so check how they count a majority: {parts; }.',
  'won with answers': '{node} had answers from {nodes, }',
  'won without answers': '{node} had no answers',
  ...WRITE_WORDS,
  // The server that answered an operation.
  'last reply': 'The call that ended the operation: {call}.',
  'read alone': 'It answered the request without waiting for a reply from any other server.',
  'read alone since': [
    'It answered without waiting for any other server. The last reply from another server had arrived {age} ',
    'earlier, at {at}.',
  ],
  'read on a follower': "{node} wasn't the leader at that time.",
  'read on the leader': '{node} had been the leader of term {term} since {at}.',
  'read on a deposed leader':
    '{node} still acted as the leader of term {term}, but it was deposed at {at}, when {other} won term {later}.',
  'cut off since': '{node} had been cut off from {nodes, } since {at}.',
  'read without a majority': 'It answered without contacting a majority.',
  'read without a majority since': [
    'It answered without contacting a majority. The last calls that a majority had answered were sent {age} ',
    'earlier, at {at}.',
  ],
  exchange: '{from} sent {method} {request} to {to}{outcome}',
  'bare exchange': '{from} sent {method} to {to}{outcome}',
  // Two answers that contradict each other.
  'answers from': '{node} returned {first} at {firstAt}, and {other} returned {second} at {secondAt}.',
  'replicas may differ':
    'These are different servers, so check that they compute the same state from the same log.',
  'replay may differ':
    '{node} restarted in between, at {at}, so check that it computes the same state when it replays its log.',
  // The calls around an event.
  'at a time': 'at {at}, {what}',
  'calls before': 'The last calls to and from {node} before that: {parts; }.',
  'no calls before': '{node} had neither sent nor received a request since it booted.',
  'calls during':
    '{node} answered that operation. These are the last calls it made during the operation: {parts; }.',
  'came late': [
    '{node} last received {value} at {at}, in a delayed request. {from} had sent that request at {sent}: ',
    '{method} {request}.',
  ],
  // The messages between two nodes.
  overtaken: [
    'The next request that {from} sent to {to}, at {sent}, was {method} {request}. It arrived only at {arrived}, ',
    'after a later request (sent at {laterSent}, arrived at {laterArrived}). Check that {to} waits for earlier ',
    'messages before it acts on a later one.',
  ],
  gap: [
    'The next request that {from} sent to {to}, at {sent}, was {method} {request}. It never arrived, but a later ',
    'request did (sent at {laterSent}, arrived at {laterArrived}). Check that {from} resends lost data, and that ',
    "{to} doesn't act on later messages until the gap is filled.",
  ],
  'heartbeats missed': [
    '{node} had last received a message from {peer} at {at}, {silence} earlier. Requests between the two that were ',
    'lost or delayed in that time: {count}. Check that your failure timeout allows for several lost messages and ',
    'a slow round trip.',
  ],
  'no heartbeats': [
    '{node} had last received a message from {peer} at {at}, {silence} earlier. Neither server sent the other a ',
    'request in that time. Check that idle servers send several heartbeats within each failure timeout.',
  ],
  'old reply': [
    'Just before that, at {at}, {node} received the reply {reply} from {peer}. It answered a {method} ',
    "request that {node} had sent at {sent}, so it can't acknowledge anything that happened at {since}. ",
    'Check what {node} concludes from that reply.',
  ],
  'no silence': [
    '{node} had received a message from {peer} only {silence} earlier: {call}. That message arrived {took} ',
    'after the request was sent. Check whether {node} ignores such a message or treats it as a failure, and ',
    'that it talks to the right server.',
  ],
  // The calls that a server made for a client's request.
  'calls for a key': 'Since the request began, {node} has sent these calls about the key: {parts; }.',
  'round lost': 'at {at}, {method}() on {to, } (never arrived)',
  'round unanswered': 'at {at}, {method}() on {to, } (no reply)',
  'round late': 'at {at}, {method}() on {to, } (answered after the timeout)',
  'round answered': 'at {at}, {method}() on {to, } (answered)',
  'more rounds': '{count} more attempts',
  'never asked': 'It sent none to {nodes, }.',
  // The calls during a wait that timed out.
  'late replies': [
    "{from}'s calls to {method}() on {to} time out before their replies arrive. The timeout is {timeout}, but ",
    'the last reply took {latency}. All of the last {count} replies came too late.',
  ],
  'no calls from': [
    '{nodes, } sent no request between {from} and {to}. If you expected one, look for a loop that ended or a ',
    'promise that never settled.',
  ],
  silent: '{nodes, } sent no request between {from} and {to}.',
  'pending timer': '{node} still has a {ms} ms timer pending, which it set at {at} in {frame}.',
  'crashed in a write': '{node} crashed at {at} and lost its unfinished write of {what}.',
  'crashed after a write':
    '{node} crashed at {at}. Its last disk write before that, at {written}, contained {what}.',
  'one key': 'the key "{first}"',
  'several keys': '{count} keys, from "{first}" to "{last}"',
  unreachable: '{node} was unreachable for {length}, from {from} to {to}.',
  'only empty requests': [
    'Since then, {node} has received only empty messages from {from, }. ',
    'The list "{field}" was empty in all {count} requests.',
  ],
  'last calls during': 'The last calls to {node} while the test waited ({from} to {to}): {parts; }.',
  blocked: 'These calls between servers arrived, but their handlers never replied: {parts; }.',
  'request at': 'at {at}, {from} sent {method} {request} to {to}',
  'repeated calls': 'While the test waited ({from} to {to}): {parts; }.',
  'calls answered': '{from, } sent {count} × {method} to {to, }, and the reply was always {reply}',
  'calls answered alike': '{from, } sent {count} × {method} to {to, }, and the last reply was {reply}',
  'calls answered at length':
    '{from, } sent {count} × {method} to {to, }, most recently {request}, and the reply was {reply}',
  'calls unanswered': '{from, } sent {count} × {method} to {to, }, and the handler never replied',
  'calls lost': '{from, } sent {count} × {method} to {to, }, and none of those requests arrived',
  'futile calls': '{from, } kept sending {method} to {to} ({count} times), which has been down since {at}.',
  'started over': [
    'The {method} calls from {from} to {to} started over {count} times, about every {period}. The field ',
    '"{field}" kept going back to {first} and never got past {highest}.',
  ],
  'key not sent':
    'In that time, {nodes, } sent other requests, but none for "{key}". So the client is holding that operation back.',
  'leader since': '{node} has been the leader of term {term} since {at}.',
  'leader not asked':
    '{node} has been the leader of term {term} since {at}, but {client} keeps trying other servers instead.',
  'held elsewhere': [
    '{value} is on disk on {nodes, }, but not on {group, }. Either the client is asking the wrong group, or the ',
    "data hasn't moved. The sender must resend it until it is committed, even after a restart or an election, and ",
    'without waiting for other transfers.',
  ],
  'held by a minority': [
    'Of {group, }, only {nodes, } stored {value}, which is not a majority. Check that a server acknowledges a ',
    'transfer only after it is committed.',
  ],
  'never committed': [
    '{other} acknowledged the write at {at}, when only {nodes, } had stored {value}, which is not a majority. Check ',
    'that a server changes its state and answers only after an entry is committed.',
  ],
  'on no disk': [
    '{value} is no longer on any disk. Check that a group keeps data, in its snapshots too, until the new owner has ',
    'committed it.',
  ],
  'dead link': '{from} sent {count} × {method} to {to}, and none of them arrived.',
  'named it':
    'It mentioned {node} in {count} of its other requests. The last one went to {to}: {method} {request}.',
  'resent early': [
    '{from} resent the same {method} request to {to} {count} times, about every {period}, although a reply took ',
    'about {latency} to arrive.',
  ],
  'not retried':
    'At {at}, the request {method} {request} from {from} to {to} was lost, and {from} never resent it to that server.',
  carried:
    'The last request between servers that contained {value} was {method} from {from} to {to} at {at}{outcome}.',
  outdated: [
    'At {at}, {from} repeated a request that it had first sent at {first}. It sent {method} {request} to ',
    "{to}{outcome}. Check that the reply to an old request can't affect data that has arrived since.",
  ],
  'restarted after': '{node} then restarted at {at}.',
  'with the reply': ', and the reply was {reply}',
  'without a reply': ', and the handler never replied',
  'but lost': ', but that request never arrived',
  // What an amount consists of.
  calls: 'Calls between {from} and {to}: {parts; }.',
  messages: 'Messages between {from} and {to}: {parts; }.',
  bytes: 'Sent between {from} and {to}: {parts; }.',
  writes: 'Disk writes between {from} and {to}: {parts; }.',
  disk: 'On the disk of {node} now: {parts; }.',
  disks: 'Bytes on each disk now: {parts, }.',
  writers: 'Writes by server: {parts, }.',
  'on a node': '{amount} on {node}',
  'on other nodes': '{amount} on the others',
  written: '{count} to "{keys}"',
  counted: '{count} × {name}{sender}',
  measured: '{bytes} bytes in {count} × {name}{sender}',
  replies: '{method} reply',
  'mostly from': ', mostly from {node}',
  'mostly with': ', mostly to or from {node}',
  'in a key': '{bytes} bytes in "{key}"{part}',
  'in keys': '{bytes} bytes in {count} keys such as "{key}"',
  'in a field': ', of which {bytes} are in {path}',
  'in a collection': ', of which {bytes} are in {path} ({count} items)',
  rest: '{amount} in the rest',
});

export const { say } = EVIDENCE;
