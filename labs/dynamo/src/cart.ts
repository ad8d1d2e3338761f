/* A shopping cart as one value, such as `<3:book,lamp>`. The number makes each write's value unique. */

/** Returns the value of a run's `number`th cart. */
export function cartOf(number: number, items: Iterable<string>): string {
  return `<${number}:${[...items].sort().join()}>`;
}

/** Returns the items in a cart, or `undefined` for any other value. */
export function itemsOf(value: string): string[] | undefined {
  return /^<\d+:(.*)>$/
    .exec(value)?.[1]
    ?.split(',')
    .filter((item) => item !== '');
}
