/** The labs that we ship. An upgrade changes their sources, but not those of a lab that a teacher has added. */
export const OUR_LABS = 'dynamo kv mapreduce paxos primary-backup raft reshard shardkv zab'.split(' ');
