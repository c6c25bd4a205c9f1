// The types of the systems in the registry. Only the type checker reads this module.

/**
 * @typedef {object} Dialect A consensus protocol.
 * @property {string} [protocol]
 * @property {string} displayName
 * @property {string} term
 * @property {boolean} [indexRestartsEachTerm]
 */

/** @typedef {{id: string, demoFamilies: string[], raft?: Dialect}} System A system.yaml. */

export {};
