/**
 * The leader, members and sides of a Raft group or a group with views. The diagnosis feeds {@link
 * io.meshspan.model.group.GroupState} live, and the queries replay stored spans through it. No
 * other package reads the attributes about leaders and roles.
 */
package io.meshspan.model.group;
