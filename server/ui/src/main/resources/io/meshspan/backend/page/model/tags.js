// @ts-check
// The attributes field of the search: logfmt, with the operators of TraceQL: raft.term>=7 error=true key!="two words".
// Quoted values have the escapes of JSON, and \', as in the backend's Logfmt.

const FILTER = /^([^\s="!<>]+)( ?)(=~|!~|[!<>]?=|[<>])\2(?:"((?:[^"\\]|\\.)*)"|([^\s"=<>][^\s"]*))(?:\s+|$)/s;

/** @param {string} text @returns {string[]} as the API takes them @throws {SyntaxError} with a message for the reader */
export function parseTags(text) {
  const filters = [];
  const equal = new Set();
  for (let rest = text.trim(); rest;) {
    const [filter, key, , operator, quoted, plain] = FILTER.exec(rest) ?? [];
    if (!filter) throw new SyntaxError(`Cannot read ${rest}. Enter filters such as error=true size>100 name!="two words".`);
    if (operator === '=' && equal.has(key)) throw new SyntaxError(`${key} is given twice. Keep one value.`);
    if (operator === '=') equal.add(key);
    filters.push(`${key}${operator} ${plain ?? quoted.replace(/\\(?:u[\da-fA-F]{4}|.)/gs, unescaped)}`);
    rest = rest.slice(filter.length);
  }
  return filters;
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
    .map(pair => pair.map(text => (/^[^\s="!<>~\p{Cc}]+$/u.test(text) ? text : JSON.stringify(text))).join('=')).join(' ');
