package io.meshspan.diagnosis.report;

import io.meshspan.diagnosis.finding.Note;
import java.util.List;

/** The sentences of the rules in Java. {@link Statement} says how values fill them. */
public enum Sentence {
  SILENT("{0} sends no spans, but its peers still do."),
  SILENT_AND_UNREACHABLE("{0} sends no spans, and {1} cannot reach it."),
  SILENT_AND_CALLS_FAIL("{0} sends no spans, and calls to its service get no response."),
  DOWN("{0} is down: it sends no spans, and its connections were closed. {1} cannot reach it."),
  FROZEN(
      "{0} is frozen or unreachable: it sends no spans, and does not respond on open connections."
          + " {1} cannot reach it."),
  NOT_RETURNED(
      "{0} has sent no spans since an outage of the backend or the pipeline, and announced no shutdown."),
  NO_DATA("No data from {0} ({1}) for {2}. {3}"),
  ONE_NODE("1 node"),
  NODES("{0} nodes"),
  DOWN_OR_PIPELINE(
      "No shutdown was announced: either the processes are down, or the pipeline does not deliver their spans."),
  DOWN_IDLE_OR_PIPELINE(
      "Either the processes are down or get no requests, or the pipeline does not deliver their spans."),
  SPANS_REFUSED("The backend refuses spans, because it cannot store them: {0}"),
  WAS_SILENT("{0} sent no spans for {1}."),
  WAS_UNSAMPLED("{0} sent no spans for {1}; its sampler now keeps fewer traces."),
  WAS_CUT_OFF("{0} was up, but cut off from its peers and the backend for {1}."),
  WAS_FROZEN("{0} was frozen for {1}."),
  STOOD_STILL("{0} paused for {1}{2}."),
  KEEPS_PAUSING("{0} keeps pausing, for {1} out of {2}{3}."),
  PAUSE_CAUSES(": {0}"),
  OF_COLLECTION("{0} of GC pause{1}"),
  OF_CPU_WAIT("{0} of waiting for a CPU"),
  OF_THROTTLING("{0} of CPU throttling"),
  STARVED("{0} is starved of CPU: {1}"),
  CPU_LOST("it has waited up to {0} for a CPU."),
  NOT_COLLECTION(" (not GC)"),
  NO_CAUSE(""),
  CRASHED("{0} crashed or was killed (no graceful shutdown); it was back after {1}."),
  RESTARTED("{0} crashed or was restarted; it was back after {1}."),
  CRASH_LOOP("{0} is in a crash loop: {1} restarts in {2}."),
  STARTED("{0} started."),

  PARTITION_OF_ONE("{0} is cut off from {1}: both sides are up, but cannot connect."),
  PARTITION("{0} are cut off from {1}: both sides are up, but cannot connect."),
  LINK_DOWN("The link between {0} is down. {2}"),
  LINK_LOSSY("The link between {0} loses messages. {2}"),
  LINK_LOSES_PROBES("The link between {0} loses messages: {1} % of probes got no answer. {2}"),
  LINK_SLOW("The link between {0} is slow. {2}"),
  LINK_HAS_SLOW_PROBES("The link between {0} is slow: a round trip takes {1}. {2}"),
  BOTH_ENDS("Both ends report it."),
  ONE_END("Only {0} reports it."),
  MESSAGES_LOST("The link between {0} loses messages: {1} of the last {2} did not arrive."),
  MESSAGES_SLOW("The link between {0} is slow: a message takes {1}, usually {2}."),
  PACKETS_DROPPED(
      "The network drops packets between {0} on one side and {1} on the other: both sides are up,"
          + " but TCP data has stayed unacknowledged for {2}."),
  TCP_UNACKNOWLEDGED(
      "{0} has not acknowledged TCP data from {1} for {2}: its host is down, or the network drops packets."),
  TCP_ZERO_WINDOW(
      "{0} has not read TCP data from {1} for {2}. Its host responds, or a proxy on the way does."),
  TCP_CONNECTING("{0} has not responded to connection attempts from {1} for {2}."),
  TCP_ACCEPT_QUEUE(
      "{0} does not keep up with new connections: its accept queue at {3} has overflowed for {2}."),
  ROUTING_LOOP("{0} sends messages back to the neighbor they came from."),

  CLOCK_BEHIND("{0}'s clock is at least {1} behind {2}."),
  CLOCK_AHEAD("{0}'s clock is at least {1} ahead of {2}."),
  SPANS_FROM_FUTURE("{0}'s clock is about {1} ahead of the backend's."),
  SPANS_FROM_PAST(
      "{0}'s clock is about {1} behind the backend's, or its spans are held up that long."),

  SPLIT_OR_TWO_CLUSTERS(
      "{0} They have never listed each other: either they cannot discover each other,"
          + " or they are separate clusters that each need their own service.namespace."),
  THE_ONLY_GROUP("Raft"),
  GROUP("The Raft group {0}"),
  SPLIT_VOTE("{0} has no leader: {1} election attempts failed in terms {2} to {3}."),
  NO_LEADER("{0} has had no leader for {1}: {2} reached no quorum in {3} attempts."),
  NO_LEADER_AND_MISSING(
      "{0} has had no leader for {1}: {2} reached no quorum in {3} attempts, and there are no spans from {4}."),
  NO_MAJORITY("{0} has lost quorum: {1} of its {2} servers are down ({3})."),
  NAMED_GROUP("{0}"),
  NO_LEADER_AMONG("{0} has had no leader for {1}, though {2} are looking for one."),
  NO_LEADER_FOUND("{0} has no leader that any of the {1} reporting servers can reach."),
  LOST_LEADER("{0} has had no quorum leader for {1}, so it receives no new commits."),
  OTHERS_HAVE_LEADER("{0} The other side, {1}, is led by {2}."),
  STALLED_LOG("{0} is the leader, but has committed nothing for {1}, though entries are waiting."),
  LOG_WENT_BACK(
      "{0}'s log went back from {1} to {2}: {3} restarted without its data, and is the leader."),
  LOG_POSITION("entry {0} of {1} {2}"),
  LOST_LOG("{0} Acknowledged writes are lost."),
  LOST_OR_NEW_LOG("{0} Acknowledged writes are lost, unless this is a new cluster."),
  EXPIRED_SESSION("A client's session has expired."),
  EXPIRED_SESSIONS("The sessions of {0} clients have expired."),
  UNSTABLE_LEADER("{0} has elected {1} leaders in {2}: {3}."),
  TAKEOVER("{0} lost its leader {1}; {2} took over."),
  NEW_COORDINATOR("{0} was the coordinator; {1} took over."),
  ELECTED("{0} was elected leader."),
  ELECTED_FOR_TERM("{0} was elected leader for term {1}."),

  SLOW_DISK("{0}'s disk is slow: {1}."),
  DISK_STALLS("{0}'s disk keeps stalling: {1} times in {2}, {3} took about {4}."),
  DIRECTORY_FAILED("{0} can no longer use the directory {1}: {2}."),
  DIRECTORY_FILLS("{0}'s directory {1} will be full in {2} at this rate; {3} % is free."),
  CERTIFICATE_EXPIRES("{0}'s certificate{1} expires on {2}."),
  CERTIFICATE_EXPIRED("{0}'s certificate{1} expired on {2}."),
  REJECTED_LOGIN("{0} cannot log in to {1}: its username or password is rejected."),
  REJECTED_EXPIRED("{0}'s certificate has expired, and is rejected by {1}."),
  REJECTED_EXPIRED_ON("{0}'s certificate expired on {2}, and is rejected by {1}."),
  REJECTED_NOT_YET_VALID("{0}'s certificate is not valid yet, and is rejected by {1}."),
  REJECTED_UNTRUSTED("{0}'s certificate is from a CA that is not trusted by {1}."),
  REJECTED_HOST_NAME("{0}'s certificate does not match its hostname, and is rejected by {1}."),
  REJECTED_CERTIFICATE("{0}'s certificate is rejected by {1}."),
  REJECTED_TLS("{0}'s TLS handshakes with {1} fail."),
  REJECTS_LOGINS("{0} rejects the logins of {1}."),
  REJECTS_CERTIFICATES("{0} rejects the certificates of {1}."),
  TAKES("{0} takes {1}"),
  INSTEAD_OF("{0} (usually {1})"),
  AN_APPEND("an append"),
  A_READ("a read"),
  A_FLUSH("a flush of the log"),
  ONE_PARTITION("1 partition{1}"),
  PARTITIONS("{0} partitions{1}"),
  FENCED("{0} is fenced: {1} has missed its heartbeats, so it leads no partition."),
  BROKER_MISSING("{0} is missing from the cluster, which still has replicas on it."),
  WATCHER_FAILS("The watcher cannot read the cluster: {0}."),
  WATCHER_SILENT("The cluster's watcher sends no spans, and announced no shutdown."),
  STALLED_BY_FOLLOWER("Commits of {1} have waited {2} for {0}."),
  STALLED_AT_LEADER(
      "Commits of {1} have waited {2} on their leader {0}: its records do not reach {3}."),
  BELOW_MINIMUM("{2} fail in {0}: without {1}, too few replicas are in sync."),
  OFFLINE("No {1} leads {0}, so reads and writes there fail."),
  OUT_OF_SYNC("{0} is out of the {2}, which leaves {1} under-replicated."),
  LEADER_DROPS(
      "The leader {0} is too slow for its followers: it has dropped {1} from the {3}, which leaves {2} under-replicated."),
  FLAPS("{0} has dropped out of the {3} {1} times in {2}."),
  LEADER_FLAPS("The leader {0} has dropped its followers from the {3} {1} times in {2}."),

  RELOADED_MODEL("{0} has reloaded {1} {2} times in {3}. A load takes {4}."),
  LARGER_INPUTS(
      "{1} on {0} takes {2} instead of {3}, since its inputs have grown from {5} to {4} values."),
  INFERENCE_CONTENTION(
      "{1} on {0} takes {2} instead of {3}, while {4} inferences run concurrently instead of {5}."),
  OVERSIZED_INPUT(
      "{1} on {0} fails on large inputs: {2} had {3} values or more. The largest that succeeded had {4}."),

  SLOW_REPLICA("{subject} serves {operation} slowly: {value}, the other replicas {others}."),
  SLOW_SERVICE("{0} is slow: {1} of self time in {2}; baseline {3}."),
  SLOWER_RELEASE("{0} is slower than before its release: {1} for {2}; baseline {3}."),
  STALLS("{0} is slow in several places at once: {1} for {2}; baseline {3}."),
  SLOW_CALLS("{0} from {1} to {2} spend an extra {3} between client and server.{4}"),
  ALL_CALLS("Calls"),
  SOME_CALLS("{0} of the calls"),
  ALSO_ITS_OWN_CALLS(" Calls that {0} makes are slow too."),
  EITHER_END(" No other calls show which end is at fault, or whether the network is."),
  ALSO_CALLS_TO(" Calls to {0} are slow too."),
  SLOW_DEPENDENCY("{0} is slow for {1}: {2} takes {3}{4}; baseline {5}."),
  ALL_CALLERS("all {0} callers"),
  SOME_OF("{0} of {1}"),
  IN_SOME_CALLS(" in {0} of the calls"),
  FAILING("{0} fails {1} of {2}{3}{4}."),
  REFUSING("{0} refuses {1} of {2}{3}{4}."),
  BEFORE("; baseline {0}"),
  FROM_THE_START(", and has done so since the first span"),
  IN_BURSTS(", during {0} bursts within {1}"),
  UNANSWERED_FROM_THE_START("{0} This has been so since the first span."),
  UNANSWERED_IN_BURSTS("{0} They came in {1} bursts within {2}."),
  ITS_REQUESTS("its requests"),
  DEPENDENCY_FAILS("{0} fails {1} of the calls from {2}{3}{4}."),
  SERVICES("{0} services"),
  CALLS_TIME_OUT("{0} is not responding: {1} calls from {2} timed out{3}."),
  CALLS_FAIL("{0} is not responding: {1} calls from {2} failed{3}."),
  CALLS_DO_NOT_ARRIVE("{0} is not responding: {1} calls from {2} failed without reaching it{3}."),
  NO_CONNECTION("Cannot get a connection to {0}: {1} requests of {2} failed{3}."),
  GETS_NO_ANSWER("{0} gets no response from {1}: {2} calls failed{3}."),
  HANGING_REQUESTS("{0} requests of {1} on {2} have not ended, the oldest after {3}."),
  JOB_STOPPED("{0} on {1} has not completed for {2}; its longest interval was {3}.{4}{5}"),
  UNTRACED_JOB("The job that begins with {0}"),
  JOB_FAILED(" Its last {0} failed{1}."),
  JOBS_TOO(" Also overdue: {0}."),
  JOB_HANGS("A run of {0} on {1} hangs {2}."),
  LIMIT_THE_JOB("Set a timeout on the call in which {0} hangs.{1}"),
  MORE_SCHEDULER_THREADS(
      " Give the scheduler more threads, so that it does not hold up other jobs."),
  CONSUMER_STOPPED("{0} has consumed nothing from {1} for {2}, although messages were sent."),
  GROUP_OF("The group {0} of {1}"),
  NO_REQUESTS("{0} is running, but has served no request for {1}; at least {2} were expected."),
  QUEUE_DELAY("Messages in {0} wait {1} for {2}; baseline {3}.{4}"),
  REDELIVERED(" The same messages are delivered again and again."),
  INCOMPLETE("{0} of {1} on {2} end early{3}, without their usual calls to {4}; baseline {5}."),
  AFTER_CALLING(" after calling {0}"),
  AFFECTED("{0} is affected by {1}: {2}"),
  HARM_SLOW("{0} of {1} on {2} take {3}; baseline {4}."),
  HARM_FAILS("{0} of {1} on {2} fail."),
  IN_COMMON("{0} of the affected requests {1}, and {2} of the healthy ones."),
  ARE_OPERATION("are {0}"),
  ARE_ON_REPLICA("are on {0}"),
  ARE_ON_VERSION("are on version {0}"),
  HAVE_ATTRIBUTE("have {0}"),
  VERSIONS("Affected requests of {0} by version: {1}."),
  OF_VERSION("{0} of {1} on {2}"),
  DEPLOYED("Version {0} of {1} was deployed, replacing {2}."),
  ENTRY("{0} on {1}: {2} requests took {3} on average, and {4} failed."),
  ENTRY_WITH_ONE_REQUEST("{0} on {1}: 1 request took {3}, and {4} failed."),
  ENTRY_TIME("Time: {0}."),
  ENTRY_FAILURES("Failures: {0}."),
  PART_WITHIN("{0} in {1}{2}"),
  PART_ON_THE_WAY("{0} in transit to {1}{2}"),
  STUCK_CONSUMER("{0} has been stuck on {1} for {2}; its consumer lag is {3}.{4}{5}"),
  MEMBERS_KEEP_RESTARTING(" Its members keep restarting."),
  OTHER_PARTITION_MOVES(" Its other partition is advancing."),
  OTHER_PARTITIONS_MOVE(" Its other {0} partitions are advancing."),
  SOME_PARTITIONS_MOVE(" It still consumes {0} of its other {1} partitions."),
  ABOUT("about {0}"),
  AT_LEAST("at least {0}"),
  EARLIER_LAG("{0} has a consumer lag of {1} and {2} records in {3}.{4}{5}"),
  HAS_NO_MEMBERS(" It has no members."),
  NO_COMMIT_SEEN(" It has committed nothing there in {0} of watching."),
  DELETED_UNREAD(" {0} of those records are already deleted."),
  MEMBER_HOLDS("Member {0} holds {1}."),
  MEMBERS_HOLD("Members {0} hold {1}."),
  CONSUMER_SPAN_FAILS("{0} on {1} fails{2}"),
  CONSUMER_SPAN_TAKES("{0} on {1} takes up to {2}."),
  CONSUMER_FAILS_AT("{0} fails at {1}{2}."),
  CLIENT_ON_NODE("{0} on {1}"),
  AT_OFFSET("offset {0} of {1}"),
  LAGGING_GROUP(
      "{0} consumes only {1} % of what arrives in {2}. Its consumer lag is {3} and {4} records."),
  EMPTY_GROUP("{0} has had no members for {1}, and {2} records wait in {3}."),
  LOST_RECORDS("At least {0} records of {1} were deleted before {2} had committed them."),
  OFFSET_RESET("{0}'s offsets in {1} went back by at least {2} records, which it reprocesses."),
  LOST_WRITES(
      "The log of {0} lost at least {1} acknowledged records: {2} became leader without them."),
  REBALANCE_STORM("{0} has rebalanced {1} times in {2}: member {3} {4}.{5}"),
  MEMBER_POLLS_LATE("exceeds max.poll.interval between polls"),
  MEMBER_RETURNS("leaves and returns without a restart, as when it exceeds max.poll.interval"),
  MEMBER_STALLS("commits nothing for max.poll.interval, and then leaves"),
  MEMBER_TIMES_OUT("stops sending heartbeats, until its session expires"),
  MEMBER_MISSES_REBALANCE("does not complete a rebalance in time"),
  MEMBER_STAYS_BRIEFLY("leaves within seconds of joining"),
  MEMBER_REJOINS("keeps leaving and rejoining"),
  MEMBER_UPDATES("keeps asking for a new assignment"),
  SO_DO_OTHERS(" So do other members."),
  RECONCILE_LOOP(
      "{0} reconciles {1} in a loop: its own writes to {4} have triggered it {2} times in {3}."),
  CONTESTED_RESOURCE(
      "{0} and {5} fight over {4}: reconciliations of {1} have overwritten the other writer"
          + " {2} times in {3}."),
  EXHAUSTED_RETRIES("{0} has given up on {1} after attempt {2}{3}.{4}"),
  RESOURCES_GIVEN_UP(" It has given up on {0} resources in all."),
  STUCK_RECONCILE("{0} has been reconciling {1} for {2}{3}.{4}"),
  RESOURCE_STARVES(" 1 other resource waits for a thread."),
  RESOURCES_STARVE(" {0} other resources wait for a thread."),
  OPEN_TRANSACTION("The transaction {0} has been open for {1}, and blocks readers of {2}.{3}"),
  TIMES_OUT_IN(" It times out in {0}."),
  UNKNOWN_TRANSACTION(
      "An open transaction blocks readers of {0}. No coordinator reports it, so it may hang."),
  REJECTED("The contract reverts {0} from {1}."),
  REJECTED_WITH_ERROR("The contract reverts {0} from {1}: {2}."),
  OUT_OF_GAS("{0} gives {1} {2} gas; it usually takes {3}."),
  KEEPS_RUNNING_OUT_OF_GAS("{0}'s calls of {1} keep running out of gas, with a limit of {2}."),
  NONCE_REJECTED(
      "The transactions of {0} wait for nonce {1}. The node rejected its transaction {2}: {3}."),
  NONCE_MISSING(
      "The transactions of {0} wait for nonce {1}, which the node has not accepted from it."),
  LOW_FEE(
      "Transaction {1} of {0} offers a fee of {2}; the market fee is {3}. It blocks the later ones of its account."),
  FEE_REJECTED("The node keeps rejecting the transactions of {0}: their fee is too low."),
  STUCK_TRANSACTION("{0} has waited at least {2} for the receipt of transaction {1}."),

  SYNC_STALLS("The commit log of {0} stalls: a sync takes at least {1}."),
  SYNC_BLOCKS_WRITES("Writes on {0} wait for its commit log: a sync takes up to {1}."),
  SLOW_PEER(
      "{0} is up but slow: requests from {1} wait about {2} for it, and {3} for other nodes."),
  SLOW_PEER_LINK(
      "The link between {0} is slow: their requests wait about {1} for each other, and {2} for other nodes."),
  FLAPPING("{0} keeps running, but was marked down {1} times within {2} by {3}."),
  LOST_QUORUM("In {0}, requests that need a quorum fail for data of {1}: {2} cannot reach {3}."),
  HINTS_EXPIRE(
      "{0} has been missing writes for {1}, and its hint window is ending. In {2}, {3} will store no more hints for it, and it will need a repair."),
  HINTS_EXPIRED(
      "{0} has been missing writes for {1}, longer than its hint window. After {2}, {3} stored no more hints for it, so it needs a repair."),
  SCHEMA_DIFFERS("{0} has schema version {1}, while it is {2} on {3}."),
  NODE_LOCATION("{0} is {1}, in {2} of {3}."),
  RING_IMPACT("Since detection: {0}."),

  SILENT_ALONE(
      "{0} has stopped reporting, and announced no shutdown: either it is down, or the pipeline does not deliver its spans."),
  ENDED_WITH_ERROR("{0} is down: its process exited with an error."),
  EXITED("{0} exited after {1}{2}."),
  START_FAILED("{0} exited {1} after starting{2}."),
  STARTS_FAILED("{0} is in a crash loop: {3} exits, the last one {1} after starting{2}."),
  LAST_ERROR("{0}; last error: {1}"),
  EXIT_CALLER("{0} {1} asked for the exit, and no error was logged."),
  EXHAUSTED("{0} ran out of {1}: {2}"),
  RESTARTS("{0} keeps restarting, unlike its peers: it shut down gracefully {1} times within {2}."),
  STOPPED("{0} was stopped."),
  COUNTER("On {0}, {1}: {2}."),
  COUNTER_OF_SEVERAL("On {3}, {1}: {2}. It is unusual on {0}."),
  COUNTER_ABOVE_PEERS("On {0}, {1}: {2}. Its peers have at most {3}."),
  COMPONENT_FAILED("On {0}, {1} is in the state {2}."),
  LOGGED("{0} logged {1}"),
  LOGGED_REPEATEDLY("{0} logged {1} times within {2}: {3}"),
  LOGGED_BY_SEVERAL("{0} logged the same, one of them {1} times within {2}: {3}"),
  LOGGED_ERROR("{0} logged {1}, {2} times within {3}." + Note.LOG_TEXT + "{4}"),
  LOGGED_ERROR_BY_SEVERAL(
      "{0} logged {1}, one of them {2} times within {3}." + Note.LOG_TEXT + "{4}"),
  LOGGING_FAILED("The logging of {0} failed: {1}"),
  THREAD_DIED("Thread {1} of {0} died with {2}"),
  THREAD("Thread {1} of {0} has"),
  THREADS("{2} threads of {0}, such as {1}, have"),
  WHOLE_POOL("All {2} threads of a pool of {0}, such as {1}, have"),
  THREADS_OF_SEVERAL("Threads of {0}, such as {1}, have"),
  STALLED("{0} been {1} for {2}.{3}"),
  STALLED_ON_SEVERAL("{0} been {1}, one of them for {2}.{3}"),
  LESS_WORK("The work of {0} has fallen: {1} are at {2} of the baseline."),
  ABANDONED("Callers of {0} gave up on {1} requests within {2}, such as {3}."),
  SHORTAGE("On {0}, {1}"),
  SHORTAGE_OF_PEERS("{0} The same resource is short on {1}."),
  BOTH("{0} {1}"),
  AFTER_QUOTE("{0}. {1}"),
  SPINNING("Thread {1} of {0} keeps a CPU busy in {2}: CPU usage is {3}, up from {4}."),

  PROPOSAL_EXECUTED("A proposal was executed."),
  PROPOSAL_EXECUTED_WITH("A proposal was executed: {0}.");

  private final String template;

  Sentence(String template) {
    this.template = template;
  }

  /** For templates with named placeholders. */
  public String template() {
    return template;
  }

  /** Gives values to the placeholders {@code {0}}, {@code {1}} and so on. */
  public Statement with(Object... values) {
    List<Object> list = List.of(values);
    return new Statement(template, key -> list.get(Integer.parseInt(key)));
  }
}
