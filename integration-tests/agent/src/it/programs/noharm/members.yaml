agent:
  hooks:
    - {class: noharm.Members$Hanging, span: mesh.view, after: tick, attributes: {mesh.members: members}}
    - {class: noharm.Members$Throwing, span: mesh.view, after: tick, attributes: {mesh.members: members}}
    - {class: noharm.Members$Renamed, span: mesh.view, after: tick, attributes: {mesh.members: members}}
    - class: noharm.Members$Locked
      span: mesh.view
      after: tick
      attributes: {mesh.members: members, mesh.group.id: name, mesh.view.id: ticks}
    - {class: noharm.Members$Locked, span: raft.log_flush, around: flush, attributes: {raft.group.id: name}}
