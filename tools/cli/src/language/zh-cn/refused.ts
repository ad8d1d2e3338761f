import type { Translation } from '@lockstep/sentences';
import type { REFUSALS as ENGLISH } from '../../../../../test-harness/runner/src/solution/words.ts';

/** Why a name isn't available in a solution, and what to use instead. */
export const REFUSALS: Translation<typeof ENGLISH> = {
  buffer:
    '解答中不能使用 `{name}`，因为它会触及 Node 自己的内存。请使用 `Uint8Array`，配合 `toHex`、`toBase64`、`TextEncoder` 和 `TextDecoder`',
  process: '解答中不能使用 `{name}`，因为运行不能依赖具体的机器。设置请写成常量，其他需求请使用节点的 `host`',
  commonjs: '解答中不能使用 `{name}`，因为解答的文件是 ES 模块。请使用 `import` 和 `export`',
  global: '解答中不能使用 `{name}`，因为浏览器没有它。请使用 `globalThis`',
  network: '解答中不能使用 `{name}`，因为节点只能通过模拟网络通信。请使用 `host.peer` 和 `host.serve`',
  storage: '解答中不能使用 `{name}`，因为它会绕过模拟磁盘。请使用 `host.disk`',
  url: '解答中不能使用 `{name}`，因为 Node 和浏览器解析地址的方式不同。请使用节点的 id 或 `encodeURIComponent`',
  streams:
    '解答中不能使用 `{name}`，因为 Node 和浏览器调度流的方式不同。请使用异步生成器，或 `node:events` 的 `on`',
  cryptography:
    '解答中不能使用 `{name}`，因为它在真实的线程上按真实时间工作。请自己写一个哈希函数（如 FNV-1a），或使用 `crypto.randomUUID`',
  profiling:
    '解答中不能使用 `{name}`，因为它测量的是真实的机器。请使用 `performance.now` 或 `console.time`，它们跟随节点的时钟',
  console:
    '解答中不能使用 `{name}`，因为节点没有输出流，也没有调试器。请使用 `console.log`，它会写入运行的时间线',
  timer:
    '解答中不能使用 `{name}`，因为定时器和浏览器中一样，是一个数字。要重启定时器，请清除它再设置一个新的。定时器不需要 `unref`',
  temporal: '解答中不能使用 `{name}`，因为它的历法和时区因机器而异。请使用 `host.clock.now()` 或 `Date`',
  locale:
    '解答中不能使用 `{name}`，因为区域设置的数据因机器而异。请使用 `toFixed`、`padStart`，或忽略区域设置的 `localeCompare`',
  collector: '解答中不能使用 `{name}`，因为种子无法重现垃圾回收的时机。请直接持有这个值，或使用 `WeakMap`',
  threads:
    '解答中不能使用 `{name}`，因为节点只有一个线程，也不共享内存。请使用普通变量：两次 await 之间的代码不会被打断',
  floats:
    '解答中不能使用 `{name}`，因为它会暴露 NaN 的二进制位，而种子无法重现这些位。请使用数组或 `DataView`',
  evaluation: '解答中不能使用 `{name}`，因为沙箱无法监视运行时生成的代码。请在源码中写一个函数',
  matches:
    '解答中不能使用 `{name}`，因为节点可以通过它共享状态。请使用 `exec` 或 `match` 的结果，或创建新的 `RegExp`',
  callers: '解答中不能使用 `{name}`，因为模块在严格模式下运行。请使用剩余参数，或把调用者作为参数传入',
  prototype: '解答中不能使用 `{name}`，因为存放用户数据的映射可能有这个键。请使用 `Object.getPrototypeOf`',
};
