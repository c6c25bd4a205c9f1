package io.meshspan.diagnosis.verdict;

import java.util.List;

/** The sentences of all rules. {@link Statement} says how values fill them. */
public enum Sentence {
  SILENT("{0} sends no spans, while its peers go on."),
  SILENT_AND_UNREACHABLE("{0} sends no spans, and {1} cannot reach it."),
  SILENT_AND_CALLS_FAIL("{0} sends no spans, and calls of its service's clients get no answer."),
  DOWN("{0} is down: it sends no spans, and its connections were closed. {1} cannot reach it."),
  FROZEN(
      "{0} is frozen or unreachable: it sends no spans, and does not answer on open connections."
          + " {1} cannot reach it."),
  WAS_SILENT("{0} sent no spans for {1}."),
  WAS_UNSAMPLED("{0} sent no spans for {1}; its sampler now keeps fewer traces."),
  WAS_CUT_OFF("{0} kept running, but neither its peers nor the backend heard it for {1}."),
  WAS_FROZEN("{0} was frozen for {1}."),
  CRASHED("{0}'s process ended without announcing a stop; a new one was heard after {1}."),
  RESTARTED("{0} crashed or was restarted; a new process was heard after {1}."),
  CRASH_LOOP("{0} keeps crashing: its process was replaced {1} times in {2}."),
  STARTED("{0} started."),

  PARTITION_OF_ONE("{0} is cut off from {1}: both sides go on, but do not hear each other."),
  PARTITION("{0} are cut off from {1}: both sides go on, but do not hear each other."),
  LINK_DOWN("The link between {0} is down. {2}"),
  LINK_LOSSY("The link between {0} loses messages. {2}"),
  LINK_LOSES_PROBES("The link between {0} loses messages: {1} % of probes got no answer. {2}"),
  LINK_SLOW("The link between {0} is slow. {2}"),
  LINK_HAS_SLOW_PROBES("The link between {0} is slow: a round trip takes {1}. {2}"),
  BOTH_ENDS("Both ends report it."),
  ONE_END("Only {0} reports it."),
  MESSAGES_LOST("The link between {0} loses messages: {1} of the last {2} did not arrive."),
  MESSAGES_SLOW("The link between {0} is slow: a message takes {1}, usually {2}."),
  ROUTING_LOOP("{0} sends messages back to the neighbour they came from."),

  CLOCK_BEHIND("{0}'s clock is at least {1} behind {2}."),
  CLOCK_AHEAD("{0}'s clock is at least {1} ahead of {2}."),
  SPANS_FROM_FUTURE("{0}'s clock is about {1} ahead of the backend's."),
  SPANS_FROM_PAST(
      "{0}'s clock is about {1} behind the backend's, or its spans are held up that long."),

  THE_ONLY_GROUP("Raft"),
  GROUP("The Raft group {0}"),
  SPLIT_VOTE("{0} has no leader: {1} candidacies failed in the terms {2} to {3}."),
  NO_LEADER("{0} has had no leader for {1}: {2} found no majority in {3} attempts."),
  NO_LEADER_AND_MISSING(
      "{0} has had no leader for {1}: {2} found no majority in {3} attempts, and nothing is heard of {4}."),
  NO_MAJORITY("{0} has lost its majority: {1} of its {2} servers are down ({3})."),
  UNSTABLE_LEADER("{0} has elected {1} leaders in {2}: {3}."),
  ELECTED("{0} was elected leader."),
  ELECTED_FOR_TERM("{0} was elected leader for term {1}."),

  SLOW_REPLICA("{subject} serves {operation} slowly: {value}, the other replicas {others}."),
  FAILING("{0} fails {1} % of its requests; before, {2} %.{3}"),

  FAILING_WITH(" The latest: {0}"),

  REJECTED("The contract rejects {0} from {1}."),
  REJECTED_WITH_ERROR("The contract rejects {0} from {1}: {2}."),
  OUT_OF_GAS("{0} gives {1} {2} gas; it usually takes {3}."),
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
