// @ts-check
// Light or dark, from the system or chosen by the reader. Sends `meshspan-theme` for canvases to draw again.

const KEY = 'meshspan.theme';
const system = matchMedia('(prefers-color-scheme: dark)');

function chosen() {
  try {
    return localStorage.getItem(KEY);
  } catch {
    return null; // the browser stores nothing
  }
}

export function applyTheme(theme = chosen()) {
  if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme;
  window.dispatchEvent(new Event('meshspan-theme'));
}

export const currentTheme = () => document.documentElement.dataset.theme ?? (system.matches ? 'dark' : 'light');

export function switchTheme() {
  const theme = currentTheme() === 'dark' ? 'light' : 'dark';
  try {
    localStorage.setItem(KEY, theme);
  } catch {
    /* the choice lasts as long as the page */
  }
  applyTheme(theme);
}

system.addEventListener('change', () => applyTheme());
