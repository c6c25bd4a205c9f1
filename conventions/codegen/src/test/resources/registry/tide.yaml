# A family that exists only here: one of everything that the registry can say.
groups:
  - id: registry.tide
    type: attribute_group
    display_name: Tide gauges
    stability: development
    brief: How the sea's level is measured.
    note: A measurement is a span.
    source: A handbook, §3
    attributes:
      - id: tide.station.id
        type: string
        brief: The station that measures.
        examples: [cuxhaven]
        sensitive: true
        stability: development
      - id: tide.gauge
        deprecated: {reason: renamed, renamed_to: tide.station.id}
      - id: tide.level
        type: double
        brief: Water level above the station's zero & no lower than -20 "metres".
        unit: m
        min: -20
        max: 20
        examples: [4.21, 3]
        stability: development
      - id: tide.readings.count
        type: int
        brief: How many readings the level is the mean of.
        unit: "{reading}"
        min: 1
        examples: [60]
        stability: development
      - id: tide.sensors
        type: string[]
        strict: hash
        brief: The sensors that took part.
        examples:
          - [radar, float]
        stability: development
      - id: tide.calibrated
        type: boolean
        brief: Whether the station was calibrated this year.
        examples: [true]
        stability: development
      - id: tide.measurement.outcome
        type:
          members:
            - id: measured
              value: measured
              brief: A level was found.
              stability: development
            - id: too_rough
              value: too_rough
              brief: The waves were too high for one.
              stability: development
        brief: How the measurement ended.
        examples: [measured]
        outcome: true
        stability: development
      - id: tide.alarm.reason
        type: string
        brief: Why somebody was called.
        examples: [surge]
        stability: development

  - id: span.tide.measure
    type: span
    java: measurement
    span_kind: [internal, client]
    stability: development
    brief: Takes readings and makes one level of them.
    note: Short <b>bursts</b> are averaged.
    source: A handbook, §3.1
    links: The spans of the readings.
    attributes:
      - ref: mesh.node.id
        requirement_level: required
      - ref: tide.station.id
        requirement_level: required
      - ref: tide.readings.count
        requirement_level: required
      - ref: tide.level
        requirement_level: recommended
      - ref: tide.sensors
        requirement_level: recommended
      - ref: tide.calibrated
        requirement_level: opt_in
      - ref: tide.measurement.outcome
        requirement_level: recommended
    events: [tide.alarm]

  - id: event.tide.alarm
    type: event
    name: tide.alarm
    stability: development
    brief: Somebody was called.
    attributes:
      - ref: tide.alarm.reason
        requirement_level: recommended
      - ref: tide.level
        requirement_level: recommended
      - ref: tide.measurement.outcome
        requirement_level: recommended

  - id: metric.tide.level
    type: metric
    metric_name: tide.level
    instrument: gauge
    unit: m
    stability: development
    brief: The latest level.
    from:
      spans: [tide.measure]
      attribute: tide.level

  - id: metric.tide.measurements
    type: metric
    metric_name: tide.measurements
    instrument: counter
    unit: "{measurement}"
    stability: development
    brief: Measurements that ended.
    counts: tide.measure

  - id: metric.tide.stations
    type: metric
    metric_name: tide.stations
    instrument: gauge
    unit: "{station}"
    stability: development
    brief: Stations by what their latest measurement ended with.
    recorded: true
    value_type: int
    attributes:
      - ref: tide.measurement.outcome
        requirement_level: required

  - id: metric.tide.range
    type: metric
    metric_name: tide.range
    instrument: histogram
    unit: m
    buckets: [0.5, 2, 8]
    stability: development
    brief: Distance between a high water and the low water after it.
    recorded: true

  - id: finding.rough-sea
    type: finding
    stability: development
    brief: A station cannot measure.
    check: Wait for calmer weather.
    sentence: "{subject} has no level of {tide.station.id}."
    evidence:
      - {span: tide.measure, attribute: tide.measurement.outcome, is: too_rough}
      - {span: tide.measure, attribute: tide.level, above: 5.5, about: mesh.node.id}
      - {span: tide.measure, event: tide.alarm, about: mesh}
    explains: [rough-sea]
