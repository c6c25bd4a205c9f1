// @ts-check
// The boxes and lines of a cluster's picture: producers, topics, brokers and consumer groups.
import {lagText} from './consumers.js';
import {localName, nodePath} from './meshes.js';
import {hasSuffered, impactsOf, mayDelaySends, usualDuration} from './producers.js';
import {goneNodes} from './protocols.js';
import {pathTo, servicePath} from './route.js';
import {marksOf} from './service-findings.js';
import {rateText} from './services.js';
import {counted, figure, groups, sum} from './sums.js';
import {duration} from './time.js';

/**
 * @typedef {import('./incidents.js').Finding} Finding
 * @typedef {import('./cluster-summary.js').Box} Box
 * @typedef {object} Facts what the routes say about one cluster
 * @property {import('./replication.js').Cluster} cluster
 * @property {boolean} isStale whether all brokers have stopped reporting
 * @property {import('./producers.js').ClusterTopics} [traffic]
 * @property {import('./consumers.js').Cluster} [consumers] absent if the agents report no groups
 * @property {Array<{name: string, leader: boolean, stopped: boolean, watched: boolean, families: string[]}>} nodes its servers
 * @property {Finding[]} open
 * @property {Array<{name: string, topics: string[]}>} writers untraced clients and transactions that brokers name
 * @property {import('./registry.js').Registry} registry
 * @property {Record<string, string>} range for links to other views
 */

/** @type {Readonly<Record<string, string>>} */
export const PROBLEMS = Object.freeze({
  offline: 'Offline',
  below_minimum: 'Under min ISR',
  stalled: 'Stalled',
  under_replicated: 'Under-replicated',
});

/** @param {string} type as in the subjects of findings @param {string} name */
const keyOf = (type, name) => `${type} ${name}`;

/** @param {string} partition */
export const topicOf = partition => partition.slice(0, partition.lastIndexOf('-'));

/** @param {string[]} names @returns {string} such as "orders and 3 more" */
const listed = names => (names.length > 2 ? `${names[0]} and ${figure(names.length - 1)} more` : names.join(', '));

/** @param {Facts} facts @param {string} type */
const subjectsOf = ({open}, type) => open.flatMap(({about}) => about).filter(subject => subject.type === type);

/** Known names, and those that only findings have. @param {Facts} facts @param {string} type @param {string[]} known */
const namesOf = (facts, type, known) => [...new Set([...known, ...subjectsOf(facts, type).map(({names}) => names[0])])];

/** A page for this cluster and time range. @param {Facts} facts @param {string} path @param {Record<string, string>} [more] */
export const viewOf = ({range, cluster}, path, more) => pathTo(path, {...more, ...range, mesh: cluster.mesh});

/** @param {Facts} facts @returns {Box[]} */
export function boxesOf(facts) {
  const marks = marksOf(facts.open, ({about}) => about.map(({type, names}) => keyOf(type, names.join('--'))));
  return [producers, clients, topics, servers, faults, consumerGroups]
    .flatMap(part => part(facts))
    .map(box => {
      const mark = marks.get(box.key);
      return mark ? {...box, mark, fault: mark.finding.title} : box;
    });
}

/** @param {Facts} facts @returns {Box[]} */
function producers({traffic, open, registry, range}) {
  if (!traffic) return [];
  const suffered = open
    .filter(finding => mayDelaySends(finding, traffic, registry))
    .flatMap(finding => impactsOf(traffic.producers, finding).map(impact => ({...impact, finding})))
    .filter(hasSuffered);
  return traffic.producers.map(producer => {
    const {service, mesh, cells} = producer;
    const impact = suffered.find(each => each.producer === producer);
    const errors = sum(cells, cell => cell.errors);
    return {
      key: keyOf('producer', `${service}@${mesh}`),
      part: 'producers',
      name: service,
      href: servicePath(service, {...range, mesh}),
      details: [
        `to ${listed(producer.topics.map(topic => topic.name))}`,
        `send time ${duration(usualDuration(cells) ?? 0)}`,
      ],
      weight: sum(cells, cell => cell.count),
      to: producer.topics.map(topic => keyOf('topic', topic.name)),
      failingTo: impact?.topics.map(topic => keyOf('topic', topic)) ?? [],
      fault: errors > 0 ? `${counted(errors, 'send')} failed` : impact && `Sends took up to ${duration(impact.max)}`,
      mark: impact && {finding: impact.finding, role: impact.finding.silencedBy ? 'silenced' : 'affected'},
    };
  });
}

/** @param {Facts} facts @returns {Box[]} */
const clients = facts =>
  ['client', 'transaction'].flatMap(type =>
    namesOf(facts, type, []).map(name => {
      const written = topicsOfWriter(facts, name);
      const to = written.map(topic => keyOf('topic', topic));
      const details = [type, written.length > 0 && `to ${listed(written)}`];
      return {key: keyOf(type, name), part: 'producers', name, details, to, failingTo: to};
    }),
  );

/** @param {Facts} facts @param {string} name */
const topicsOfWriter = ({writers}, name) => [
  ...new Set(writers.filter(each => each.name === name).flatMap(each => each.topics)),
];

/** @param {Facts} facts @returns {Box[]} */
function topics(facts) {
  const {cluster, traffic, consumers, writers} = facts;
  const reported = new Map(consumers?.topics.map(topic => [topic.name, topic]));
  const probed = new Map(traffic?.topics.map(topic => [topic.name, topic.leaders]));
  const sends = groups(traffic?.producers.flatMap(producer => producer.topics) ?? [], topic => topic.name);
  const inService = new Set(cluster.brokers.filter(broker => broker.partitions).map(broker => broker.name));
  const used = [...(consumers?.groups ?? []), ...writers].flatMap(each => each.topics);
  const faulty = cluster.partitions.filter(partition => partition.problem).map(partition => topicOf(partition.name));
  // Probes also name the system's internal topics.
  const known = [...(reported.size > 0 ? reported : probed).keys(), ...sends.keys(), ...used, ...faulty];
  return namesOf(facts, 'topic', known).map(name => {
    const {partitionCount, recordsPerSecond, leaders} = reported.get(name) ?? {};
    const named = leaders?.map(leader => leader.broker) ?? probed.get(name) ?? [];
    const brokers = named.filter(broker => inService.has(broker));
    const led = sum(leaders ?? [], leader => (inService.has(leader.broker) ? leader.partitionCount : 0));
    const share = led < Number(partitionCount) ? `${led} ` : '';
    const where =
      brokers.length > 0 && `${share}led by ${brokers.length > 1 ? counted(brokers.length, 'broker') : brokers[0]}`;
    const worst = cluster.partitions.find(partition => partition.problem && topicOf(partition.name) === name);
    return {
      key: keyOf('topic', name),
      part: 'topics',
      name,
      href: viewOf(facts, '/topic', {name}),
      details: [
        [partitionCount && counted(partitionCount, 'partition'), where].filter(Boolean).join(', '),
        recordsPerSecond !== undefined && !facts.isStale && rateText(recordsPerSecond).replace('/', ' records/'),
      ],
      weight: reported.size > 0 ? recordsPerSecond : sum(sends.get(name) ?? [], topic => topic.spanCount),
      on: brokers.map(broker => keyOf('node', broker)),
      fault: PROBLEMS[worst?.problem ?? ''],
    };
  });
}

/** Brokers, and controllers that are no brokers. @param {Facts} facts @returns {Box[]} */
function servers(facts) {
  const {cluster, open, isStale} = facts;
  const nodes = new Map(facts.nodes.map(node => [localName(node.name, cluster.mesh), node]));
  const brokers = new Map(cluster.brokers.map(broker => [broker.name, broker]));
  const gone = goneNodes(open);
  return [...new Set([...brokers.keys(), ...nodes.keys()])].map(name => {
    const [node, broker] = [nodes.get(name), brokers.get(name)];
    const isBroker = Boolean(broker || node?.families.includes('replication'));
    const reported = node?.stopped ? 'stopped' : (broker?.state ?? (isBroker ? 'silent' : 'active'));
    const state = reported === 'active' && (isStale || gone.includes(name)) ? 'silent' : reported;
    const leading = broker?.partitions?.leading;
    return {
      key: keyOf('node', name),
      part: isBroker ? 'brokers' : 'controllers',
      name,
      href: node ? nodePath(node.name) : nodePath(name, {mesh: cluster.mesh}),
      details:
        state === 'active'
          ? [leading !== undefined && `leads ${counted(leading, 'partition')}`, node?.leader && 'active controller']
          : [state === 'silent' ? 'no data' : state.replace('_', ' ')],
      weight: state !== 'active' || node?.leader ? Number.MAX_VALUE : leading,
      isAbsent: state !== 'active',
      fault: cluster.problems.some(({suspects}) => suspects.includes(name)) ? 'Check first' : '',
    };
  });
}

/** Faults of links, of the controllers' quorum and of the whole cluster. @param {Facts} facts @returns {Box[]} */
function faults(facts) {
  const alone = facts.open.flatMap(({about}) => (about.length === 1 && about[0].type === 'mesh' ? about : []));
  const all = [...subjectsOf(facts, 'link'), ...subjectsOf(facts, 'group'), ...alone];
  return [...groups(all, ({type, names}) => keyOf(type, names.join('--')))].map(([key, [{type, names}]]) => {
    const to = type === 'link' ? names.map(name => keyOf('node', name)) : [];
    const name = {link: names.join(' ↔ '), group: 'Controllers'}[type] ?? 'Whole cluster';
    return {key, part: 'faults', name, details: [], to, failingTo: to};
  });
}

/** @param {Facts} facts @returns {Box[]} */
function consumerGroups(facts) {
  const reported = new Map(facts.consumers?.groups.map(group => [group.name, group]));
  const rates = new Map(facts.consumers?.topics.map(topic => [topic.name, topic.recordsPerSecond]));
  return namesOf(facts, 'consumer-group', [...reported.keys()]).map(name => {
    const group = reported.get(name);
    const read = group?.topics ?? [];
    return {
      key: keyOf('consumer-group', name),
      part: 'groups',
      name,
      href: viewOf(facts, '/group', {name}),
      details: group
        ? [
            group.state === 'rebalancing' || group.memberCount === undefined
              ? group.state
              : counted(group.memberCount, 'member'),
            group.lagSeconds !== undefined && (group.lagRecords === 0 ? 'no lag' : `lag ${lagText(group)}`),
          ]
        : [],
      // Not by lag, which changes with every report, and is highest for abandoned groups.
      weight: group?.memberCount ? 1 + sum(read, topic => rates.get(topic)) : 0,
      to: read.map(topic => keyOf('topic', topic)),
    };
  });
}
