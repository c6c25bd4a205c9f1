/**
 * The JSON API of the page, below {@code /api/meshspan}. The routes of the overview, of services
 * and of protocols, and the fields for the critical path, pauses, sends and health, are in
 * docs/reference/api.md.
 *
 * <p>Ids are lower-case hex: 32 digits for traces, 16 for spans. Times and durations are
 * nanoseconds as decimal <em>strings</em>, since they exceed the exact range of JavaScript numbers.
 * Unknown values are omitted, never {@code null} or {@code ""}; empty lists are present. Errors are
 * one line of plain text with status 400 (invalid parameter), 404 (unknown trace), 503 (the store
 * does not answer) or 500. Every object may end with {@code warnings}: see docs/reference/api.md. A
 * {@code ?} below marks an optional field.
 *
 * <pre>{@code
 * GET /api/meshspan/registry     the convention registry; 404 if the build has none
 *   openTelemetry: the attributes of OpenTelemetry's conventions, and their version
 *
 * GET /api/meshspan/services     {"services":[{"name":"node-1","operations":[{"name":"raft.commit","kinds":["INTERNAL"]}]}]}
 *
 * GET /api/meshspan/search?service=&operation=&tags=&minDuration=&maxDuration=&start=&end=&limit=&grouped=&q=
 *   Every parameter is optional. tags: a JSON object of strings, including the virtual tags of Jaeger's API.
 *   minDuration, maxDuration: Go durations ("1.5ms", "200us", "1500000ns"). start, end: epoch nanoseconds
 *   (default: the last 15 minutes), both inclusive. limit: 1 to 1500 (default 100).
 *   service: a service.name, service.instance.id or mesh.node.id, or a service and an instance label such as "etcd n2".
 *   q: TraceQL, which the trace must match too.
 *   grouped=true: the limit applies to each group (see below), so that heartbeats do not displace requests. The search
 *   ends with enough requests, or after ten times as many traces.
 *   A trace matches when one of its spans meets all conditions. Newest traces are first.
 *   {"traces":[{"traceId":"…32","rootService":"node-1"?,"rootName":"raft.leader_election"?,"rootOutcome":"won"?,
 *      "firstService":"node-1","firstName":"raft.leader_election","family":"raft","group":"request|single|stream",
 *      "called":{"service":"etcd","instance":"n2"?,"nodeId":"node-1"?}?,
 *      "startUnixNano":"1700000000000000000","durationNano":"1500000","spanCount":7,"errorCount":1,
 *      "services":[{"name":"node-1","spanCount":4,"errorCount":1}],
 *      "nodes":[{"service":"etcd","instance":"n2"?,"nodeId":"node-1"?,"spanCount":4,"errorCount":1}],
 *      "families":{"raft":6,"mesh":1}}],
 *    "partial":false}
 *   rootService, rootName: the earliest span without a parent, if it has been received.
 *   rootOutcome: its attribute whose key ends in ".outcome".
 *   firstService, firstName, family: the span that describes the trace: the root, the request directly below it in the same
 *   process, or the earliest span if there is no root. firstName has its route, if its name is only an HTTP method.
 *   group: stream if that span is a watch or another long-lived connection; single for one span that is not a request over
 *   HTTP, RPC or messaging or to a database; else request.
 *   called: the process at the address that a client span names, if it has sent no span of the call. Addresses are known
 *   from server spans since the start of the backend. In searches only for traces of one span.
 *   nodes: the processes of the trace. instance: an abbreviated service.instance.id.
 *   families: spans by family. A family is the part of the name before the first dot if the registry has it, else http, db,
 *   messaging or rpc by the attributes, else other.
 *   partial: more traces match than the limit, or the search exceeded 20 s.
 *   docs/reference/api.md has sort, spans and the area, attribute and form, and the routes heatmap and differences.
 *
 * GET /api/meshspan/traces/{traceId}
 *   {"traceId":"…32","firstSpanId":"…16","firstName":"raft.commit",
 *    "spans":[{"spanId":"…16","parentSpanId":"…16"?,"name":"raft.append_entries",
 *       "kind":"INTERNAL|SERVER|CLIENT|PRODUCER|CONSUMER"?,
 *       "service":"node-1","nodeId":"node-1"?,"instance":"n2"?,"family":"raft",
 *       "called":{"service":"etcd","instance":"n2"?,"nodeId":"node-1"?}?,"startUnixNano":"…","durationNano":"…",
 *       "status":{"code":"UNSET|OK|ERROR","message":"…"?,"failedByCode":true?},"traceState":"…"?,
 *       "attributes":[A],"droppedAttributes":2?,
 *       "events":[{"name":"raft.vote","timeUnixNano":"…","attributes":[A],"droppedAttributes":1?}],"droppedEvents":1?,
 *       "links":[{"traceId":"…32","spanId":"…16","name":"raft.commit"?,"service":"node-1"?,"traceState":"…"?,
 *          "attributes":[A],"droppedAttributes":1?}],"droppedLinks":1?,
 *       "linkedFrom":[{"traceId":"…32","spanId":"…16","name":"raft.apply","service":"node-2"}],
 *       "scope":{"name":"io.meshspan","version":"0.1.0"?}?,
 *       "resource":0}],
 *    "resources":[{"attributes":[A]}],
 *    "services":[{"name":"node-1","spanCount":4,"errorCount":1}]}
 *   firstSpanId, firstName, instance, family and called: as in a search.
 *   Spans are sorted by start. resource: index in "resources". nodeId: mesh.node.id of the span or its resource.
 *   links: name and service of the linked span, if it is stored and in one of the first 1000 linked traces.
 *   A = {"key":"raft.term","type":T,"value":V}, and V by T:
 *     string: string; bool: true|false; long: decimal string; double: number, or "NaN", "Infinity", "-Infinity";
 *     bytes: base64 string; array: [{"type":T,"value":V}]; map: [A]; empty: without "value".
 *
 * GET /api/meshspan/families?start=&end=       epoch nanoseconds, as above
 *   {"families":[{"name":"raft","spanCount":1200,"errorCount":3,"spansPerSecond":1.333,"errorShare":0.0025}],"partial":false}
 *   partial: the query exceeded 20 s; the remaining spans count as other.
 *
 * GET /api/meshspan/calls?start=&end=          epoch nanoseconds, as above
 *   {"calls":[{"caller":{"service":"apiserver"},"callee":{"service":"etcd","instance":"n2"?,"nodeId":"node-1"?},
 *      "callCount":12}],"partial":false}
 *   Spans whose parent is in another process, by descending count.
 *
 * GET /api/meshspan/status
 *   {"version":"0.1.0","startedUnixNano":"…","ports":{"query":16686,"otlpGrpc":4317,"otlpHttp":4318},
 *    "spansReceived":120,"spansRefused":{"trace id is zero":1},"spansHeld":118,"tracesHeld":9,"spansDropped":0,
 *    "disk":{"bytes":734003200,"trouble":"…: No space left on device"?}?}
 *   Since the start: spansReceived, with repeated spans; spansRefused; spansDropped, to free space or for their age.
 *   logRecordsHeld and logRecordsDropped count log records, which are neither spans nor traces here.
 *   disk: only with a data directory. bytes include logs and archived traces. trouble: a disk error, as in /health/ready.
 *   "clickHouse":{"urls":["http://ch-1:8123"],"database":"meshspan","bytes":734003200,"trouble":"…"?} replaces disk with --store.
 * }</pre>
 */
package io.meshspan.backend.api.meshspan;
