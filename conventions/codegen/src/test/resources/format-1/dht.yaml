# Stands for the files that users have. It must stay valid: add to it, but change nothing.
groups:
  - id: registry.dht
    type: attribute_group
    display_name: DHT
    stability: development
    brief: Key lookups in a distributed hash table.
    note: Routing tables are in C:\users, and a comment ends with */.
    source: Maymounkov & Mazières, Kademlia, 2002
    attributes:
      - {id: dht.key, type: string, strict: hash, brief: The key., examples: [key-7]}
      - {id: dht.owner, type: string, sensitive: true, brief: The key's owner., examples: [user-1]}
      - {id: dht.hops, type: int, min: 0, max: 100, unit: "{hop}", brief: Nodes asked., examples: [3]}
      - {id: dht.rounds, deprecated: {reason: renamed, renamed_to: dht.hops}}
      - {id: dht.wait, java: waited, type: double, unit: s, brief: Time in the queue., examples: [1]}
      - {id: dht.cached, type: boolean, brief: Whether the cache had it., examples: [true]}
      - {id: dht.path, type: "string[]", brief: The nodes asked., examples: [[a, b]]}
      - {id: dht.buckets, type: "int[]", brief: The buckets used., examples: [[1, 2]]}
      - id: dht.result
        brief: How the lookup ended.
        outcome: true
        java_enum: LookupOutcome
        type:
          members:
            - {id: found, value: found, brief: A node has the key.}
            - {id: gave_up, error: true, brief: The hop limit was reached.}
  - id: span.dht.lookup
    type: span
    span_kind: [client, server]
    brief: Finds a key.
    links: The request that needs the key.
    events: [dht.hop]
    attributes:
      - {ref: dht.key, requirement_level: required}
      - {ref: dht.owner, requirement_level: opt_in}
      - {ref: dht.hops, requirement_level: recommended}
      - {ref: dht.wait}
      - {ref: dht.cached}
      - {ref: dht.path}
      - {ref: dht.buckets}
      - {ref: dht.result}
      - {ref: ebpf.runtime, java: filterRuntime}
      - {ref: mesh.client.id}
  - {id: span.dht.refresh_table, type: span, span_kind: internal, brief: Refreshes the routing table.}
  - {id: event.dht.hop, name: dht.hop, type: event, brief: A node answered., attributes: [{ref: dht.hops}, {ref: dht.buckets}, {ref: dht.path}]}
  - {id: metric.dht.hops, metric_name: dht.hops, type: metric, instrument: histogram, unit: "{hop}", buckets: [1, 4], brief: Hops., from: {spans: [dht.lookup], attribute: dht.hops}}
  - {id: metric.dht.lookups, type: metric, instrument: counter, unit: "{lookup}", brief: Lookups., counts: dht.lookup}
  - {id: metric.dht.keys, type: metric, instrument: gauge, unit: "{key}", brief: Keys., recorded: true, value_type: int, attributes: [{ref: dht.result}]}
  - id: finding.dht-failed-lookups
    type: finding
    title: Failed lookups
    brief: Lookups fail.
    check: Refresh the routing table.
    sentence: "{subject} {dht.result} on {dht.key}."
    words: {dht.result: {gave_up: gave up}}
    evidence:
      - {span: dht.lookup, attribute: dht.result, is: gave_up, and: {attribute: status, is: error}}
  - id: finding.dht-long-lookups
    type: finding
    brief: Lookups of a key take many hops.
    check: Refresh the routing table.
    next: Restart {node}.
    sentence: "{subject} needs {peak} hops."
    about: dht.key
    about_type: resource
    severity: critical
    confidence: likely
    role: harm
    causes: [latency]
    follows: [downtime]
    follows_any: true
    explains: [dht-failed-lookups]
    builds_up: true
    rests_on: durations
    precision: 5
    lag: 30
    for: 1m
    reports: 3
    spacing: 1s
    gap: 30s
    keep: 1m
    hint_for: 2m
    per_minute: 10
    per_node: true
    same: dht.cached
    changing: dht.result
    rising: true
    evidence:
      - {span: dht.lookup, span_kind: client, attribute: dht.hops, above: 20, measure: dht.wait, urgent: true, unless: [{attribute: dht.wait, of: duration, at_least: 50%}, {attribute: dht.wait, below: 1ms}]}
  - id: finding.dht-slow-refresh
    type: finding
    brief: A node refreshes its table slowly.
    check: Check its network.
    sentence: "{subject} takes {value}, and others take {others}."
    evidence: [{span: dht.refresh_table, slow: duration}]

view:
  - {title: Most hops, span: dht.lookup, value: dht.hops, statistic: max, findings: [dht-failed-lookups]}
  - {title: Wait per hop, span: dht.lookup, value: dht.wait, per: dht.hops, by: []}
  - {title: Found keys, span: dht.lookup, value: count, by: [dht.key], where: {attribute: dht.result, is: found}}
  - {title: Failed, figure: true, span: dht.lookup, value: errors, statistic: mean}
  - {title: Median, table: Keys, span: dht.lookup, value: duration, statistic: p50, by: [dht.key]}
  - {title: Result, table: Keys, span: dht.lookup, value: dht.result, by: [dht.key]}
  - {title: Results, span: dht.lookup, value: dht.result}
