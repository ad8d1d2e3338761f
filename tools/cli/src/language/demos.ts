/** A run that illustrates a classic failure. */
export interface Demo {
  /** The name on the command line. */
  readonly name: string;
  readonly title: string;
  /** The test to run. Its id starts with the lab. */
  readonly test: string;
  readonly seed: string;
  /** The bug from the lab's catalogue that is applied to the reference. */
  readonly bug: string;
  /**
   * True if the failure is visible in the clients' operations. If so, they are drawn both with and without the bug.
   */
  readonly isOfClients?: true;
  /** A description of what happens, for readers who don't know the lab. */
  readonly story: string;
  /** How to prevent the failure, and what that costs. */
  readonly moral: string;
}

/** All demos, in the order of the course. */
export const DEMOS: readonly Demo[] = [
  {
    name: 'stale-read',
    title: 'A client reads a value that was replaced long ago',
    test: 'kv/Z/cut-in-two',
    seed: '6',
    bug: 'local-reads',
    isOfClients: true,
    story:
      'The network splits in two, and client c1 is left with the old leader. On the other side, a majority ' +
      "elects a new leader and client c2 writes. The old leader doesn't know that, and answers from memory.",
    moral:
      "Before it answers, a leader must confirm with a majority that it's still the leader. If it can't " +
      'reach a majority, clients wait: the store is consistent, but not available.',
  },
  {
    name: 'own-write',
    title: "A client can't read its own write",
    test: 'kv/Z/own-write',
    seed: '1',
    bug: 'follower-reads',
    isOfClients: true,
    story:
      'Every server answers reads from memory. A client writes through the leader, loses its connection to ' +
      'the leader, and reads from a server that was cut off during the write.',
    moral:
      'Replicas that answer on their own are fast, but may be stale. Either accept less than sequential ' +
      'consistency, or track how much each client has seen.',
  },
  {
    name: 'half-a-transfer',
    title: 'A client sees half of a transaction',
    test: 'shardkv/Z/transfer',
    seed: '22',
    bug: 'reads-through-locks',
    isOfClients: true,
    story:
      'Client c1 moves 100 from account k2 to account k16 in one transaction. The accounts belong to ' +
      'different groups of servers. Client c2 reads one and then the other, before the second group has ' +
      'learned that the transaction committed. To c2, the money is gone.',
    moral: 'A read of a single key must wait for any transaction that has locked the key.',
  },
  {
    name: 'back-in-the-cart',
    title: 'An item that was removed from the cart comes back',
    test: 'dynamo/Z/cart',
    seed: '1',
    bug: 'merge-keeps-all',
    isOfClients: true,
    story:
      'The network splits in two, and the cart changes on both sides: n1 removes the book, and n2 adds a ' +
      'pen. When the network heals, each server merges in everything that the other has.',
    moral:
      'If only one replica has an item, the other has either never seen it or removed it. To tell which, ' +
      'replicas must track what they have seen, and remember a removal until all of them know about it.',
  },
  {
    name: 'lost-write',
    title: 'A write is acknowledged before it is safe',
    test: 'kv/Z/lost-write',
    seed: '1',
    bug: 'answers-at-start',
    isOfClients: true,
    story:
      "The leader acknowledges client c2's write while only its own log has it, and the test stops there. If " +
      'the leader were cut off now, the others would elect a leader without that write, and it would be lost.',
    moral: 'Acknowledge a write only after a majority has stored it.',
  },
  {
    name: 'done-twice',
    title: 'A client retries, and its request runs twice',
    test: 'kv/Z/lost-answer',
    seed: '1',
    bug: 'no-duplicate-detection',
    isOfClients: true,
    story:
      "A client appends to a key. The server executes the append, but the reply is lost. The client can't " +
      'know that, so it sends the same request again.',
    moral:
      'The client numbers its requests, and the server remembers which ones it has executed and what it ' +
      'replied. That record must be as durable as the data.',
  },
  {
    name: 'split-brain',
    title: 'Two machines each believe that the other is dead',
    test: 'primary-backup/C/split',
    seed: '3',
    bug: 'no-test-and-set',
    story:
      'n1 serves clients, and n2 is its backup. Both are healthy, but the link between them fails. Each ' +
      "stops getting messages from the other and continues alone: n2 takes over the service's address " +
      'while n1 is still serving.',
    moral:
      "A timeout can't distinguish a dead machine from a dead network. A third party must decide which one " +
      "continues. Here that's an atomic test-and-set on shared storage; in Raft, it's a majority.",
  },
  {
    name: 'two-leaders',
    title: 'A server forgets its vote, and a term has two leaders',
    test: 'raft/E/vote-reply',
    seed: '3',
    bug: 'vote-not-persisted',
    story:
      'n3 votes for n2, which becomes leader of term 2. Then n3 crashes and restarts, and n1 asks for its ' +
      'vote in the same term. n3 had kept its vote only in memory.',
    moral: 'A server must write a promise to disk before it sends that promise to anyone.',
  },
  {
    name: 'figure-8',
    title: 'An entry is stored on a majority, and is still lost',
    test: 'raft/E/figure-8-exact',
    seed: '3',
    bug: 'figure-8-commit',
    story:
      'This is Figure 8 of the Raft paper. n4 replicates an entry from an old term to a majority, counts ' +
      'the replicas, and treats it as committed. But n1 has an entry with a later term at the same index, ' +
      'so n1 can still win an election and overwrite it.',
    moral:
      'A leader counts replicas only for entries of its own term. Committing one of those commits all ' +
      'earlier entries too (§5.4.2).',
  },
];
