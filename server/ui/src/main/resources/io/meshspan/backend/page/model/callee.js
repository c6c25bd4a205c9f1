// @ts-check
// What a client span called, from its attributes, for calls whose other side sent no span.

/**
 * @typedef {{key: string, value: unknown}} Attribute
 * @typedef {object} ClientSpan as the API gives it
 * @property {string} [kind]
 * @property {Attribute[]} [attributes]
 * @property {{node: string}} [called] the process that answers at the address
 * @typedef {(key: string, value: string) => string} MemberName the title of a value, such as PostgreSQL for postgresql
 */

// Current names of the conventions first, then those that older instrumentations write.
const PEER = ['server.service.name', 'service.peer.name', 'peer.service'];
const DATABASE = ['db.system.name', 'db.system'];
const DATABASE_PART = ['db.namespace', 'db.name', 'db.collection.name', 'db.sql.table', 'db.mongodb.collection'];
const BROKER = ['messaging.system.name', 'messaging.system'];
const DESTINATION = ['messaging.destination.name', 'messaging.destination'];
const METHOD = ['http.request.method', 'http.method'];
const ADDRESSES = [['server.address', 'server.port'], ['net.peer.name', 'net.peer.port'],
  ['network.peer.address', 'network.peer.port'], ['net.sock.peer.addr', 'net.sock.peer.port']];

/**
 * "PostgreSQL orders", "Redis", "GET stock:8080", "etcd n2".
 * @param {ClientSpan} span @param {MemberName} memberName
 * @returns {string} '' where unknown
 */
export function calleeOf(span, memberName) {
  if (span.kind !== 'CLIENT' && span.kind !== 'PRODUCER') return '';
  const values = new Map((span.attributes ?? []).map(({key, value}) => [key, String(value ?? '')]));
  /** @param {string[]} keys */
  const first = keys => keys.map(key => values.get(key)).find(Boolean) ?? '';
  if (span.called) return span.called.node;
  if (first(PEER)) return first(PEER);
  /** @param {string[]} keys */
  const system = keys => {
    const key = keys.find(each => values.get(each));
    return key ? memberName(key, first([key])) : '';
  };
  // Redis numbers its databases.
  if (first(DATABASE)) return join(system(DATABASE), first(DATABASE_PART).replace(/^\d+$/, ''));
  if (first(BROKER)) return join(system(BROKER), first(DESTINATION));
  return join(first(METHOD), addressIn(values)) || first(['rpc.service']);
}

/** @param {string} one @param {string} other */
const join = (one, other) => [one, other].filter(Boolean).join(' ');

/** @param {Map<string, string>} values */
function addressIn(values) {
  for (const [address, port] of ADDRESSES) {
    const host = values.get(address);
    if (host) return values.get(port) ? `${host}:${values.get(port)}` : host;
  }
  const url = values.get('url.full') ?? values.get('http.url') ?? '';
  return URL.canParse(url) ? new URL(url).host : '';
}
