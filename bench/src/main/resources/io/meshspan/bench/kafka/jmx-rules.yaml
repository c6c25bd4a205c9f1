# A rule without a name exports in the default format: an MBean's keys become labels.
rules:
  # gauges, counts and percentiles, also those of each topic and partition
  - pattern: '^kafka\.[^<]+<[^>]*name=[^>]*><>(Value|Count|[0-9]+thPercentile):'
    cache: true
  # how idle the request handlers are
  - pattern: '^kafka\.[^<]+<[^>]*Percent><>MeanRate:'
    cache: true
  # the quorum, the group coordinator, sockets and quotas
  - pattern: '^kafka\.server<[^>]*><>[a-z][^:]*:'
    cache: true
