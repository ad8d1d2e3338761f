import { sentences } from '@lockstep/sentences';

/** The sentences for steps that Figure 2 doesn't allow. Each states the step, and then the paper's rule. */
export const FIGURE_2 = sentences('figure-2', {
  entry: '(index {index}, term {term})',
  ends: 'goes no further than {last}',
  'has another term': 'has term {term} at that index',
  crashed: ' {node} crashed in between, at {ms} ms.',
  'has had': "{node}'s own log has reached {entry}, and no leader has replaced that entry.",
  acknowledged:
    '{node} had acknowledged the entries up to {entry} at {ms} ms, and no leader has replaced them.{shorter}{crash}',
  shorter: [
    ' At {ms} ms it accepted a request that covered only the entries up to index {index}. That must not ',
    'remove the later entries (AppendEntries rule 3).',
  ],
  'got a vote': " At {ms} ms it got {from}'s vote for term {term}.",
  'got an acknowledgement':
    " At {ms} ms it got {from}'s reply to a request of term {term} that ended at index {index}.",
  'lost or miscompared': ' So it has either compared the logs wrongly or lost those entries.',

  'stale term': [
    "{node} accepted {from}'s {method} of term {term}, although it was already in term {own}. Figure 2, rule 1 ",
    'of both RPCs: reply false if term < currentTerm.',
  ],
  'kept its term': [
    '{node} got a message with term {term} from {from} while it was in term {own}, and never moved to that ',
    'term. Figure 2, all servers: if a request or reply has a later term, adopt it and become a follower.',
  ],

  'claims too much': [
    "{node} asked for votes in term {term}, and gave {last} as its last entry. It can't have that entry: after ",
    'the requests that it has accepted, its log goes no further than {logs, or }.{crash} Figure 2, RequestVote: ',
    "lastLogIndex and lastLogTerm describe the candidate's last entry.",
  ],
  'claims too little': [
    '{node} asked for votes in term {term}, and gave {last} as its last entry. But {promise} Figure 2: the log ',
    'is persistent, and lastLogIndex and lastLogTerm describe its last entry.',
  ],
  'never campaigned': [
    "{node} acted as the leader of term {term}, but hadn't asked for votes in that term.{reply} Figure 2: only ",
    'a candidate that wins a term leads it and sends AppendEntries with it.',
  ],
  'too few votes': [
    '{node} acted as the leader of term {term}, but in that term it had only the votes of {voters, }, out of ',
    '{count} servers.{reply} Figure 2, candidates: a leader needs the votes of a majority in its own term.',
  ],
  'two votes': [
    '{node} voted for {to} in term {term}, although it had voted for {first} in that term at {ms} ms.{crash} ',
    'Figure 2, RequestVote rule 2: votedFor allows one vote per term, and is on disk before the reply.',
  ],
  outdated: [
    "{node} voted for {candidate} in term {term}, although that candidate's log ends at {last}. {promise}{doubt} ",
    "Figure 2, RequestVote rule 2: the candidate's last term must be later, or the same with an index that is ",
    'at least as high.',
  ],
  denied: [
    "{node} denied {candidate} its vote in term {term}. It was still in term {own}, so it hadn't voted in term ",
    "{term}.{earlier} The candidate's log ends at {last}, and its own goes no further than {logs, or }. Figure 2, ",
    'RequestVote rule 2: each term starts with a free vote, which goes to a candidate with a later last term, ',
    'or with the same last term and an index that is at least as high.',
  ],
  'earlier vote': ' It last granted a vote to {candidate}, in term {term}.',
  hasty: [
    '{node} started an election for term {term} only {gap} ms after a request from its leader {leader}, which it ',
    'accepted. Figure 2, followers: start an election only after a whole election timeout without such a request.',
  ],
  'no election': [
    '{node} sent no RequestVote from {ms} to {end} ms, although no current leader reached it and it granted no ',
    'vote.{rejected} Figure 2, followers and candidates: start an election each time the timeout passes. ',
    "Only the current leader's request or a granted vote postpones it.",
  ],
  'rejected meanwhile': ' Requests that it rejected in that time: {count}.',

  accepted: [
    "{node} accepted {leader}'s AppendEntries (prevLogIndex {index}, prevLogTerm {term}, entries: {count}), but ",
    'its own log {own, or }. Figure 2, AppendEntries rule 2: reply false unless the log has that entry, even if the ',
    'request is only a heartbeat.',
  ],
  rejected: [
    "{node} rejected {leader}'s AppendEntries (prevLogIndex {index}, prevLogTerm {term}, entries: {count}), ",
    'although it must have that entry. {promise} Figure 2: entries are on disk before the reply, stay in the ',
    "log unless they conflict, and match the current leader's request.",
  ],
  'rejected the start': [
    "{node} rejected its leader {leader}'s AppendEntries (prevLogIndex {index}, prevLogTerm {term}, entries: ",
    '{count}). Figure 2, AppendEntries rules 1 and 2: neither applies, because the term is current and the start ',
    'of every log matches.',
  ],

  'not in the log': [
    '{node}, the leader of term {term}, sent {to} {what} {entry}, but its own log {own}. Figure 2, leaders: a ',
    "request's indexes and terms come from the leader's log, and its entries start right after prevLogIndex.",
  ],
  'a snapshot': 'a snapshot that ends at',
  'a previous entry': 'a request whose prevLogIndex and prevLogTerm are',
  entries: 'entries that end at',
  'no majority': [
    '{node}, the leader of term {term}, treated the entry {entry} as committed, but no majority had acknowledged ',
    'it in that term: {matches, }.{reply} Figure 2, leaders: commit an index only once a majority has it. A reply ',
    'confirms only the entries of its own request, in its own term.',
  ],
  match: '{node} up to index {index}',
  'old term': [
    '{node}, the leader of term {term}, treated the entry {entry} as committed before any entry of term {term} ',
    'was on a majority. Figure 2, leaders: count replicas only for an entry of the current term (Figure 8).',
  ],
  'not committed': [
    '{node} got the reply that put index {index} of its own term {term} on a majority, counting itself. At {ms} ms ',
    'it still sent leaderCommit {commit}. Figure 2, leaders: set commitIndex to such an index, and send it.',
  ],
  'same rejection': [
    '{node} kept sending {to} requests with prevLogIndex {index}, although {to} had rejected them since {ms} ms. ',
    "The leader's log ends at {last}. Figure 2, leaders: after a rejection, lower nextIndex and retry. If those ",
    'entries are compacted, send the snapshot (§7).',
  ],
  'sends nothing new': [
    "{node}'s log ends at {last}, but since {ms} ms its requests to {to} have ended at index {index}, and {to} ",
    'has accepted them. Figure 2, leaders: after a success, raise nextIndex, and send the entries from there on.',
  ],
  'no heartbeats': [
    '{node} leads term {term}, but sent {to} nothing from {ms} to {end} ms. Figure 2, leaders: repeat heartbeats ',
    'to each server.',
  ],
});

export const { say } = FIGURE_2;
