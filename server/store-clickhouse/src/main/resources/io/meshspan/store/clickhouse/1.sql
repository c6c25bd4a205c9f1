-- Schema replaces the words with a dollar sign, and makes the engines replicated. It sets the TTL.

-- A row for each span as it was received; SpanEncoder describes the columns.
-- Views read spans by name and time. A trace is found by its times in the table traces.
CREATE TABLE IF NOT EXISTS $prefix.spans (
  batch DateTime64(9, 'UTC') DEFAULT now64(9) CODEC(ZSTD(1)),
  minute Int32 CODEC(LZ4),
  tier UInt8 CODEC(LZ4),
  mesh LowCardinality(String) CODEC(LZ4),
  service LowCardinality(String) CODEC(LZ4),
  trace_high Int64 CODEC(LZ4),
  trace_low Int64 CODEC(LZ4),
  span_id Int64 CODEC(NONE),
  parent_id Int64 CODEC(LZ4),
  start Int64 CODEC(Delta, LZ4),
  nanos Int64 CODEC(T64, LZ4),
  source Int64 CODEC(ZSTD(1)),
  name LowCardinality(String) CODEC(LZ4),
  kind UInt8 CODEC(LZ4),
  status UInt8 CODEC(LZ4),
  incomplete Bool CODEC(LZ4),
  keys Array(LowCardinality(String)) CODEC(LZ4),
  types Array(UInt8) CODEC(LZ4),
  texts Array(String) CODEC(ZSTD(1)),
  links Array(Int64) CODEC(LZ4),
  rest String CODEC(ZSTD(1)),
  INDEX by_batch batch TYPE minmax GRANULARITY 1,
  INDEX by_nanos nanos TYPE minmax GRANULARITY 1,
  INDEX by_text texts TYPE bloom_filter(0.01) GRANULARITY 4
) ENGINE = MergeTree()
PARTITION BY toStartOfInterval(batch, INTERVAL $hours HOUR)
ORDER BY (minute, tier, mesh, name, start)
SETTINGS index_granularity = 1024, $settings;

-- When the spans of a trace start; with is_link, the spans that link to it.
CREATE TABLE IF NOT EXISTS $prefix.traces (
  arrival DateTime('UTC') CODEC(LZ4),
  is_link Bool CODEC(LZ4),
  trace_low Int64 CODEC(LZ4),
  trace_high Int64 CODEC(LZ4),
  first Int64 CODEC(T64, LZ4),
  length Int64 CODEC(T64, LZ4),
  spans UInt32 CODEC(T64, LZ4)
) ENGINE = MergeTree()
PARTITION BY arrival
ORDER BY (is_link, trace_low)
SETTINGS index_granularity = 512, $settings;

CREATE MATERIALIZED VIEW IF NOT EXISTS $prefix.to_traces TO $prefix.traces AS
SELECT arrival, number > 1 AS is_link, low AS trace_low, if(is_link, 0, high) AS trace_high,
  min(start) AS first, max(start) - first AS length, toUInt32(count()) AS spans
FROM (
  SELECT toStartOfInterval(batch, INTERVAL $hours HOUR) AS arrival, minute, start,
    trace_high AS high, arrayPushFront(links, trace_low) AS lows
  FROM $prefix.spans)
ARRAY JOIN lows AS low, arrayEnumerate(lows) AS number
GROUP BY arrival, minute, is_link, trace_low, trace_high;

-- Counts and durations by minute; bucket is that of SpanRollup.
CREATE TABLE IF NOT EXISTS $prefix.sums (
  arrival DateTime('UTC'),
  minute Int32,
  name LowCardinality(String),
  service LowCardinality(String),
  kind UInt8,
  status UInt8,
  bucket UInt8,
  spans Int64,
  total Int64
) ENGINE = SummingMergeTree((spans, total))
PARTITION BY arrival
ORDER BY (minute, name, service, kind, status, bucket)
SETTINGS $settings;

CREATE MATERIALIZED VIEW IF NOT EXISTS $prefix.to_sums TO $prefix.sums AS
SELECT toStartOfInterval(batch, INTERVAL $hours HOUR) AS arrival, minute, name, service, kind, status,
  if(nanos <= 1, 0, bitCount(roundToExp2(nanos - 1) - 1) + 1) AS bucket,
  toInt64(count()) AS spans, sum(nanos) AS total
FROM $prefix.spans
WHERE NOT incomplete
GROUP BY arrival, minute, name, service, kind, status, bucket;

-- Resources, operations and keys; CatalogEntry describes the columns.
CREATE TABLE IF NOT EXISTS $prefix.catalog (
  sort UInt8,
  id Int64,
  name String,
  body String CODEC(ZSTD(1)),
  written DateTime64(3, 'UTC') DEFAULT now64(3),
  INDEX by_written written TYPE minmax GRANULARITY 1
) ENGINE = ReplacingMergeTree(written)
PRIMARY KEY (sort, id)
ORDER BY (sort, id, name, body);

-- What backends tell each other; DocumentTable describes it. Merges keep one row of a key in each
-- partition. Large bodies are apart, so that merges of heartbeats do not rewrite them.
CREATE TABLE IF NOT EXISTS $db.documents (
  key String,
  version UInt64,
  inserted DateTime64(3, 'UTC') DEFAULT now64(3),
  age_millis Int64,
  keep_millis Int64,
  small String,
  large String CODEC(ZSTD(1)),
  is_large Bool DEFAULT notEmpty(large)
) ENGINE = ReplacingMergeTree(version)
PARTITION BY is_large
ORDER BY key
TTL toDateTime(inserted) + toIntervalSecond(intDiv(keep_millis, 1000) + 1)
SETTINGS old_parts_lifetime = 60;
