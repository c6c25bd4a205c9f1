/**
 * The community's governance: contracts for votes, proposals and parameters, and the members' part
 * in it. OpenZeppelin's governor counts the votes; this package calls it and traces the calls.
 * Members' preferences are a {@link io.meshspan.mesh.dao.VotingPolicy}.
 */
package io.meshspan.mesh.dao;
