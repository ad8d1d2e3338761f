import type { Translation } from '@lockstep/linearizability';
import type { RUNNER as ENGLISH } from '../../../../../test-harness/runner/src/run/words.ts';

/** The sentences for runs that hung, or whose process died before it could report. */
export const RUNNER: Translation<typeof ENGLISH> = {
  'yields control/silent': '进程不再有任何动静',
  'yields control/node': '{node} 的代码在 {limit} s 真实时间内没有交还控制权',
  'yields control/code': '代码在 {limit} s 真实时间内没有交还控制权',
  'bounded time/all': '所有运行一共用了超过 {limit} s 真实时间',
  'bounded output/flood': '进程的输出多得超出了一次运行所需',
  'bounded memory/killed': '进程被外部杀死，系统内存用尽时会这样做',
  'bounded memory/full': '进程用完了内存（{limit} MiB）',
  'bounded stack/hidden': '调用的深度超过了栈（{limit} MiB）；捕获了这个错误的代码掩盖了它的位置',
  'bounded stack/thrown': '调用的深度超过了栈：{error}',
  'no crash/exit': '进程终止，退出状态是 {status}{words}',
  'no crash/signal': '进程被 {signal} 终止{words}',
  'not run': '没有运行：{what}',
  'not run after others': '没有运行：{why}（{what}）',
  'endless/loop': '这里运行的代码不会结束：循环 {place}',
  'endless/somewhere': '这里运行的代码不会结束',
  'endless/death': '这里运行的代码让进程崩溃了',
  'missing name': '这里没有 `{name}`：节点上只有语言本身，以及 host 提供的东西',
};
