# SOFAJRaft has no hooks in Java. This file is all that Meshspan knows about it.
display_name: SOFAJRaft

agent:
  hooks:
    - class: com.alipay.sofa.jraft.core.NodeImpl
      span: raft.status
      # The timeouts recur on followers and leaders, so an attached agent finds the node too.
      after: [electSelf, becomeLeader, stepDown, resetLeaderId, handleElectionTimeout, handleStepDownTimeout]
      ids:
        # Its toString appends the election priority, where that is known.
        com.alipay.sofa.jraft.entity.PeerId: "{endpoint.ip}:{endpoint.port}"
      attributes:
        mesh.member.id: serverId
        raft.group.id: groupId
        raft.term: currTerm
        raft.role:
          from: state
          # A node that starts, has failed or shuts down has no role, and reports nothing.
          values: {STATE_LEADER: leader, STATE_TRANSFERRING: leader, STATE_CANDIDATE: candidate, STATE_FOLLOWER: follower}
        raft.leader.id: {from: leaderId, absent: "0.0.0.0:0"}
        raft.voters: conf.conf.peers
        # It is not stored, so a restarted node has 0 until it hears from a leader.
        raft.commit.index: {from: ballotBox.lastCommittedIndex, absent: 0}

    - class: com.alipay.sofa.jraft.storage.impl.LogManagerImpl
      span: raft.log_flush
      around: appendToStorage
      attributes:
        # Old versions have no groupId in this class.
        raft.group.id: fsmCaller.node.groupId
