// @ts-check
// The attribute that tells spans of one name apart, such as the function of a contract.call.
import {textOf} from './attributes.js';

/** How the keys of such attributes end, in order of preference. A typed span is labeled only by those of its type. */
const ENDINGS = ['.function', '.follower.id', '.peer.id', '.name', '.key', '.type', '.choice'];

/** The keys for spans that are not in the registry. */
const UNTYPED = ['http.route', 'url.template', 'db.collection.name', 'db.sql.table'];

/** A label for each span, or ''. @param {any[]} spans @param {import('./registry.js').Registry} registry */
export function labelsOf(spans, registry) {
  /** @type {Map<string, string[]>} */
  const keysByName = new Map();
  for (const [name, {attributes = []}] of registry.spans) {
    const keys = attributes.map(each => each.name);
    keysByName.set(
      name,
      ENDINGS.flatMap(ending => keys.filter(key => key.endsWith(ending))),
    );
  }
  return spans.map(({name, kind, node, follower, attributes = []}) => {
    // A row already names its node, and the follower that an internal span waits for.
    const named = [node, kind === 'INTERNAL' && follower];
    for (const key of keysByName.get(name) ?? UNTYPED) {
      const text = textOf({attributes}, key);
      if (text) return name.includes(text) || named.includes(text) ? '' : text;
    }
    return '';
  });
}
