import type { Frame, Page } from 'puppeteer-core';

/** Records where the latest drawing on a canvas put its texts. Evaluate it before the page draws. */
export const WATCH_CANVAS = `{
  const { fillText, clearRect } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.clearRect = function (...area) {
    window.drawnTexts = [];
    clearRect.apply(this, area);
  };
  CanvasRenderingContext2D.prototype.fillText = function (text, x, y, ...rest) {
    const ink = this.measureText(text);
    const [left, right] = [x - ink.actualBoundingBoxLeft, x + ink.actualBoundingBoxRight];
    const [top, bottom] = [y - ink.actualBoundingBoxAscent, y + ink.actualBoundingBoxDescent];
    if (right > 52 && left < this.canvas.clientWidth) window.drawnTexts.push({ text, left, right, top, bottom });
    fillText.call(this, text, x, y, ...rest);
  };
}`;

/** A text's box includes the space between lines, so boxes may share a pixel or two. */
const FIND = `(() => {
  const covers = (a, b, slack) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > slack;
  const pairs = (boxes, slack) =>
    boxes.flatMap((a, i) => boxes
      .slice(i + 1)
      .filter((b) => (!a.owner || a.owner !== b.owner) && covers(a, b, slack))
      .map((b) => a.text + ' | ' + b.text));
  const boxOf = (element) => {
    const owner = element.parentElement;
    const text = (element.tagName === 'text' ? element : owner.querySelector('text'))?.textContent ?? 'scissors';
    return { ...element.getBoundingClientRect().toJSON(), owner, text };
  };
  const svg = document.querySelector('.cluster');
  const all = (selector) => [...svg.querySelectorAll(selector)].map(boxOf);
  const edge = svg.getBoundingClientRect();
  const isOutside = (box, around) => box.left < around.left - 1 || box.right > around.right + 1;
  return [
    // Messages fly over everything else, on a ground of their own.
    ...pairs(all('text:not(.packet *), .token:not(.look-bare) rect, .knob'), 2),
    ...pairs(all('.pill'), 2),
    ...all('text')
      .filter((box) => isOutside(box, edge) || box.top < edge.top - 2 || box.bottom > edge.bottom + 2)
      .map(({ text }) => text + ' | the edge'),
    ...all('.token:not(.look-bare) text')
      .filter((box) => isOutside(box, box.owner.querySelector('rect').getBoundingClientRect()))
      .map(({ text }) => text + ' | its chip'),
    ...pairs(window.drawnTexts ?? [], 1),
  ];
})()`;

/** Lists the labels that cover each other or don't fit, in the lab's picture and in a watched timeline. */
export async function overlapsIn(place: Page | Frame): Promise<string[]> {
  return (await place.evaluate(FIND)) as string[];
}
