# JGroups has no hooks in Java. This file is all that Meshspan knows about it.
display_name: JGroups

agent:
  hooks:
    # Every stack has a discovery protocol. Each new view passes it, and so do MERGE3's periodic
    # requests, by which an attached agent finds the channel.
    - class: org.jgroups.protocols.Discovery
      span: mesh.view
      after: [down]
      ids:
        # Its toString is the logical name, but only on the nodes that have that in their cache.
        org.jgroups.util.UUID: "{mostSigBits:hex}{leastSigBits:hex}"
      attributes:
        mesh.member.id: stack.channel.local_addr
        mesh.group.id: stack.channel.cluster_name
        # A channel that is not connected has no view, and reports nothing.
        mesh.members: stack.channel.view.members
        mesh.coordinator.id: stack.channel.view.members.0
        mesh.view.id: stack.channel.view.view_id.id
