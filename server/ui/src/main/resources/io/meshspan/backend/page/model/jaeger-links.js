// @ts-check
// The page has Jaeger's port, so old links to Jaeger UI lead here.
import {formatTags} from './tags.js';

/** Rewrites an address of Jaeger UI. Values that cannot be read stay, and the view reports them. @param {URL} url */
export function fromJaeger(url) {
  const query = url.searchParams;
  /** @param {string} old @param {string} name @param {(value: string) => string} [convert] gives '' to drop it */
  const move = (old, name, convert = value => value) => {
    const values = query.getAll(old).map(convert).filter(Boolean);
    query.delete(old);
    for (const value of values) query.append(name, value);
  };
  if (url.pathname === '/dependencies') url.pathname = '/services';
  move('uiFind', 'find');
  move('tags', 'tags', logfmt);
  if (url.pathname !== '/search') return;
  url.pathname = query.has('traceID') && !query.has('service') ? `/trace/${query.getAll('traceID')}` : '/traces';
  query.delete('traceID');
  move('service', 'service', name => (name === '__all_services__' ? '' : name));
  move('operation', 'operation', name => (['all', '__all_operations__'].includes(name) ? '' : name));
  move('lookback', 'range', range => (query.get('start') ? '' : range));
  for (const [old, name] of [
    ['start', 'from'],
    ['end', 'to'],
  ])
    move(old, name, micros => micros.replace(/^\d+$/, '$&000'));
  move('tag', 'tags', tag => tag.replace(/^([^:]*):(.*)/s, (_, key, value) => formatTags({[key]: value})));
}

/** @param {string} text a JSON object of strings; any other text is returned as it is */
function logfmt(text) {
  try {
    const tags = JSON.parse(text);
    const strings = text.match(/"(?:[^"\\]|\\.)*"/g) ?? []; // more than two for each tag where a key is repeated
    const values = Object.values(tags);
    return text.startsWith('{') &&
      strings.length === 2 * values.length &&
      values.every(value => typeof value === 'string')
      ? formatTags(tags)
      : text;
  } catch {
    return text;
  }
}
