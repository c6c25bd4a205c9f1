# What the server calls ZooKeeper's parts, and how its protocol differs. The build adds it to the registry.
display_name: ZooKeeper

raft:
  protocol: zab
  display_name: Zab
  brief: >-
    ZooKeeper's atomic broadcast. The term is the epoch of a zxid, and the index is its counter,
    which starts again in each epoch.
  group: The ensemble
  term: epoch
  index_restarts_each_term: true
