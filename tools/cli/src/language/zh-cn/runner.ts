import type { Translation } from '@lockstep/sentences';
import type { RUNNER as ENGLISH } from '../../../../../test-harness/runner/src/run/words.ts';

/** The sentences for runs that hung, or whose process died before it could report. */
export const RUNNER: Translation<typeof ENGLISH> = {
  'yields control/silent': '进程失去响应',
  'yields control/event on node': '{node} 上的代码在 {steps} 步或 {seconds} s CPU 时间内没有返回',
  'yields control/event': '代码在 {steps} 步或 {seconds} s CPU 时间内没有返回',
  'yields control/run': '代码太慢：这次运行在 {steps} 步或 {seconds} s CPU 时间内没有结束',
  'bounded time/cpu': '所有运行的 CPU 总耗时超过了 {limit} s',
  'bounded output/flood': '进程的输出过多',
  'bounded memory/killed': '进程被强制终止，可能是机器内存不足',
  'bounded memory/full': '进程内存耗尽（{limit} MiB）',
  'bounded stack/hidden': '栈溢出（{limit} MiB）；如果代码捕获了这个错误，就无法定位出错的位置',
  'bounded stack/thrown': '栈溢出：{error}',
  'no crash/exit': '进程终止，退出状态是 {status}{words}',
  'no crash/signal': '进程被 {signal} 终止{words}',
  'not run': '没有运行：{what}',
  'not run after others': '没有运行：{why}（{what}）',
  'endless/loop': '这段代码陷入了死循环，或者运行太慢，中止位置：{place}',
  'endless/somewhere': '这段代码陷入了死循环，或者运行太慢',
  'endless/death': '这段代码导致进程崩溃',
  'undeclared name': '这个文件没有声明 `{name}`：请检查是否忘了 import、漏了 `this.`，或者拼错了',
};
