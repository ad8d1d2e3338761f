import type { Translations } from '../translations.ts';

const PROMISES = {
  给它投过票: '支持过它',
  投票给: '承诺跟随',
  投出选票: '作出承诺',
  选票: '承诺',
  投票: '作出承诺',
};

/** The terms of Paxos, Zab and MIT's lab in Go that replace those of the Raft lab. */
export const VOCABULARIES: Translations['vocabularies'] = {
  go: {
    'start()': 'Start()',
    'status()': 'GetState()',
    'snapshot()': 'Snapshot()',
    apply: 'applyCh',
    '调用 apply 时': '发送到 applyCh 的消息中，',
    '，Raft 只需通过 onLeader 告知新的任期': '',
    工厂函数: 'Make ',
  },
  paxos: {
    ...PROMISES,
    '一个任期最多只有一个领导者，所以服务器在同一任期内不能投两次票，重启后也不行。':
      '每个提案编号只能属于一台服务器，而且只能使用一次。',
    '该任期的领导者是 {leader}。': '{leader} 就已经用同一个提案编号当选。',
    任期: '提案编号',
    处于任期: '的提案编号是',
    同一任期内: '同一提案编号下',
    '任期 {term} 内': '提案编号 {term} 期间',
    把任期加一: '选一个更大的提案编号',
    'currentTerm ': '提案编号',
    条目: '命令',
    个条目: '条命令',
    候选人: '提议者',
    投两次票: '支持两个提议者',
    Raft: 'Paxos',
    'Raft 对象': 'Raft 对象',
  },
  zab: {
    ...PROMISES,
    任期: '纪元',
    'currentTerm ': '纪元',
    条目: '事务',
    日志: '历史',
    候选人: '准领导者',
    投两次票: '确认两个领导者',
    Raft: 'Zab',
    'Raft 对象': 'Raft 对象',
  },
};
