import { describe, expect, it } from 'vitest';
import { logsOf, logsOfBody, runOne } from '../run/echo.ts';

describe('the language of a submission', () => {
  it("has Node 26's built-ins", async () => {
    const [line] = await logsOfBody(`
      const odd = new Set([1, 2, 3].values().filter((n) => n % 2 === 1));
      console.log(odd.union(new Set([5])).size);`);
    expect(line).toBe('3');
  });

  it("keeps a class's name, whatever else has that name", async () => {
    const row = await runOne({
      'other.ts': `export class Phase2 {}`,
      'echo.ts': `import PQueue from 'p-queue';
        import { Phase2 as Other } from './other.ts';
        class PriorityQueue extends PQueue {}
        class Phase2 {}
        class Log { static open = () => new Log(); }
        export default () => {
          console.log(new PriorityQueue().constructor.name, Phase2.name, Other.name, Log.open());
          return {};
        };`,
    });
    expect(logsOf(row)[0]).toBe('PriorityQueue Phase2 Phase2 Log {}');
  });

  it('formats without a locale', async () => {
    const [line] = await logsOfBody(
      `console.log((1234.5).toLocaleString('de'), [1e4, 2n].toLocaleString('en'), 'I'.toLocaleLowerCase('tr'));`,
    );
    expect(line).toBe('1234.5 10000,2 i');
  });

  it('computes a power with our own function, written as an operator or as a call', async () => {
    const [line] = await logsOfBody(
      `const x = 0.1;
      let y = 3;
      y **= 4;
      console.log(x ** 0.7 === Math.pow(x, 0.7), 3n ** 40n, y);`,
    );
    expect(line).toBe('true 12157665459056928801n 81');
  });
});
