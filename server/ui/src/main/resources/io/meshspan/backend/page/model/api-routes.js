// The routes that take a time range and a mesh. Only the type checker reads this module.

/**
 * @typedef {'sums' | 'spans' | 'rates' | 'nodes' | 'replication' | 'rings' | 'consumers' | 'topics' | 'meshes'
 *   | 'calls' | 'service-map' | 'service' | 'findings' | 'completion'} Route
 */

export {};
