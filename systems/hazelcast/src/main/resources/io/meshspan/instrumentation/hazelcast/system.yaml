# Hazelcast has no hooks in Java. This file is all that Meshspan knows about it.
display_name: Hazelcast

agent:
  hooks:
    # Members and lite members have this object; clients do not.
    - class: com.hazelcast.internal.cluster.impl.ClusterHeartbeatManager
      span: mesh.view
      # The heartbeat recurs, so an attached agent finds the member too.
      after: [init, heartbeat, onHeartbeat, removeMember]
      # Before a member has joined, and while it stops, its list has only itself.
      when: [clusterService.clusterId]
      unless: [node.shuttingDown]
      ids:
        # Its toString marks the local member. The host is as that member itself announces it.
        com.hazelcast.cluster.impl.MemberImpl: "{address.host}:{address.port}"
      attributes:
        mesh.member.id: clusterService.localMember
        mesh.group.id: node.config.staticConfig.clusterName
        mesh.members: clusterService.membershipManager.memberMapRef.members
        # The oldest member is the master. masterAddress may be spelled as in the joiner's settings.
        mesh.coordinator.id: clusterService.membershipManager.memberMapRef.members.0
        mesh.view.id: clusterService.membershipManager.memberMapRef.version
