/**
 * The report's script. It searches and sorts students, and expands deferred markup (see `later`) when it comes into
 * view. It is plain JavaScript because the page is opened straight from disk.
 */
export const SCRIPT = `
const all = (selector, from = document) => [...from.querySelectorAll(selector)];
// Unicode doesn't split these letters into a plain one and a mark.
const LETTERS = { ł: 'l', ø: 'o', đ: 'd', ð: 'd', ħ: 'h', ı: 'i', ß: 'ss', æ: 'ae', œ: 'oe', þ: 'th' };
const plain = (text) =>
  text.normalize('NFKD').toLowerCase().replace(/[\\p{M}'’]/gu, '').replace(/./g, (one) => LETTERS[one] ?? one);
const open = (element) => {
  const later = element.lastChild;
  if (later?.nodeType !== Node.COMMENT_NODE) return;
  later.remove();
  element.insertAdjacentHTML('beforeend', later.data);
};

const near = new IntersectionObserver((entries) => {
  for (const { isIntersecting, target } of entries) {
    if (!isIntersecting) continue;
    near.unobserve(target);
    open(target);
  }
}, { rootMargin: '800px' });
const rows = all('.matrix tbody tr').map((row, place) => {
  const [who, points] = row.cells;
  near.observe(row);
  const name = plain(who.textContent + ' ' + (who.querySelector('[data-keys]')?.dataset.keys ?? ''));
  return { row, place, name, points: Number.parseFloat(points.textContent) || 0 };
});
addEventListener('beforeprint', () => rows.forEach(({ row }) => open(row)));

const showStudent = () => {
  const section = document.getElementById(location.hash.slice(1));
  if (section === null) return;
  open(section);
  section.scrollIntoView();
};
addEventListener('hashchange', showStudent);
showStudent();

const search = document.querySelector('input[type=search]');
search.parentElement.hidden = false;
const find = () => {
  const words = plain(search.value).split(/[\\s,]+/);
  for (const { row, name } of rows) row.hidden = !words.every((word) => name.includes(word));
};
search.addEventListener('input', find);
// After Back, the browser restores the box's text later than this script runs, and sends no input event.
addEventListener('pageshow', () => setTimeout(find));
find();

for (const button of all('.matrix thead button')) {
  button.addEventListener('click', () => {
    const head = button.closest('th');
    const isUp = head.ariaSort === 'none' ? head.matches('.student') : head.ariaSort !== 'ascending';
    for (const other of all('th[aria-sort]', head.parentElement)) other.ariaSort = 'none';
    head.ariaSort = isUp ? 'ascending' : 'descending';
    const [body] = head.closest('table').tBodies;
    const by = head.matches('.student') ? 'place' : 'points';
    const own = rows.filter(({ row }) => row.parentElement === body);
    own.sort((a, b) => (isUp ? 1 : -1) * (a[by] - b[by]) || a.place - b.place);
    body.append(...own.map(({ row }) => row));
  });
}
`;
