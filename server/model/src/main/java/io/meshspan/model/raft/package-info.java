/** The leader and term of a Raft group, for both the views and the diagnosis. */
package io.meshspan.model.raft;
