package io.meshspan.query.replication;

import java.util.Collection;
import java.util.List;

/** Lists brokers in a sentence. */
final class BrokerNames {
  private static final int MAX_LISTED = 3;

  private BrokerNames() {}

  /** Such as "a and b", or "a, b and 27 more". At least one name. */
  static String list(Collection<String> brokers) {
    List<String> names = List.copyOf(brokers);
    int first = Math.min(names.size(), MAX_LISTED) - 1;
    String last = names.size() > MAX_LISTED ? names.size() - first + " more" : names.get(first);
    return first == 0 ? last : String.join(", ", names.subList(0, first)) + " and " + last;
  }
}
