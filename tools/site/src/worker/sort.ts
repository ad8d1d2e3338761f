/*
 * Each engine compares the items of an array in its own order. That shows if a comparator is inconsistent, as in the
 * shuffle `peers.sort(() => Math.random() - 0.5)`. So the worker sorts short arrays as Node does.
 */
type Compare = (a: unknown, b: unknown) => number;

/** Node sorts shorter arrays by binary insertion. It merges longer ones, which we leave to the engine. */
const MERGED_LENGTH = 64;
/** Node looks for a sorted start only in arrays of at least this length. */
const RUN_LENGTH = 8;

const { sort: sortNatively, toSorted: toSortedNatively } = Array.prototype;

/** Returns the length of the run at the start. A descending run is reversed. */
function firstRun(items: unknown[], compare: Compare): number {
  if (items.length < RUN_LENGTH) return 1;
  const isDescentAt = (index: number): boolean => compare(items[index], items[index - 1]) < 0;
  const descends = isDescentAt(1);
  let length = 2;
  while (length < items.length && isDescentAt(length) === descends) length++;
  if (descends) items.unshift(...items.splice(0, length).reverse());
  return length;
}

function insertionSorted(list: readonly unknown[], compare: Compare): unknown[] {
  const items = [...list];
  for (let next = firstRun(items, compare); next < items.length; next++) {
    const item = items[next];
    let [low, high] = [0, next];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (compare(item, items[middle]) < 0) high = middle;
      else low = middle + 1;
    }
    for (let index = next; index > low; index--) items[index] = items[index - 1];
    items[low] = item;
  }
  return items;
}

/** The engine also keeps the arrays with holes or `undefined`, which have rules of their own. */
function isOurs(list: unknown, compare: unknown): compare is Compare {
  return (
    typeof compare === 'function' &&
    Array.isArray(list) &&
    list.length < MERGED_LENGTH &&
    !list.includes(undefined)
  );
}

Object.assign(Array.prototype, {
  sort(this: unknown[], compare?: Compare): unknown[] {
    if (!isOurs(this, compare)) return sortNatively.call(this, compare);
    insertionSorted(this, compare).forEach((item, index) => (this[index] = item));
    return this;
  },
  toSorted(this: unknown[], compare?: Compare): unknown[] {
    return isOurs(this, compare) ? insertionSorted(this, compare) : toSortedNatively.call(this, compare);
  },
});
