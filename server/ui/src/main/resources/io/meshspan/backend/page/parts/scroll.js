// @ts-check
// After Back, the browser restores the scroll position before the view has its data.

/** Scrolls there once the page is tall enough, unless the reader acts first. @param {number} top */
export function restoreScroll(top) {
  const ended = new AbortController();
  const end = () => {
    growth.disconnect();
    ended.abort();
  };
  const growth = new ResizeObserver(() => {
    if (document.documentElement.scrollHeight - innerHeight < top) return;
    end();
    window.scrollTo(0, top);
  });
  growth.observe(document.body);
  for (const type of ['wheel', 'keydown', 'pointerdown', 'popstate']) {
    window.addEventListener(type, end, {passive: true, signal: ended.signal});
  }
}
