// @ts-check
// The attributes field of the search, in logfmt: raft.term=7 error=true key="two words". Quoted values have the escapes
// of JSON, and \', as in the backend's Logfmt.

const PAIR = /^([^\s="]+)=(?:"((?:[^"\\]|\\.)*)"|([^\s"]*))(?:\s+|$)/s;

/** @param {string} text @returns {Record<string, string>} @throws {SyntaxError} with a message for the reader */
export function parseTags(text) {
  const tags = new Map();
  for (let rest = text.trim(); rest;) {
    const [pair, key, quoted, plain] = PAIR.exec(rest) ?? [];
    if (!pair) throw new SyntaxError(`Cannot read ${rest}. Enter pairs such as error=true name="two words".`);
    if (tags.has(key)) throw new SyntaxError(`${key} is given twice. Keep one value.`);
    tags.set(key, plain ?? quoted.replace(/\\(?:u[\da-fA-F]{4}|.)/gs, unescaped));
    rest = rest.slice(pair.length);
  }
  return Object.fromEntries(tags);
}

/** @param {string} escape @returns {string} */
function unescaped(escape) {
  try {
    return escape === "\\'" ? "'" : JSON.parse(`"${escape}"`);
  } catch {
    throw new SyntaxError(`${escape} is not an escape. Write a backslash in quotes as \\\\.`);
  }
}

/** A key that logfmt cannot have is quoted too, so that it is refused and not misread. @param {Record<string, string>} tags */
export const formatTags = tags => Object.entries(tags)
    .map(pair => pair.map(text => (/^[^\s="\p{Cc}]+$/u.test(text) ? text : JSON.stringify(text))).join('=')).join(' ');
