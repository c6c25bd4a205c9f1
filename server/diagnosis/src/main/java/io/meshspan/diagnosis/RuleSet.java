package io.meshspan.diagnosis;

import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.coverage.RuleHealth;
import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.topology.contact.ChildSpan;
import io.meshspan.diagnosis.topology.contact.Contact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The registered rules and their subscriptions. Each rule runs inside a {@link RuleGuard}. */
final class RuleSet {
  private final Runnable onFailure;
  private final Map<String, RuleGuard> guards = new LinkedHashMap<>();
  private final List<Guarded> rules = new ArrayList<>();
  private final Map<String, List<Rule.Handler>> bySpanName = new HashMap<>();
  private final List<Rule.Handler> ofRequests = new ArrayList<>();
  private final List<Consumer<Contact>> ofContacts = new ArrayList<>();

  private final List<Rule.Handler> ofUntyped = new ArrayList<>();
  private final List<Rule.Handler> ofTyped = new ArrayList<>();
  private final List<Consumer<ChildSpan>> ofServerSpans = new ArrayList<>();

  private record Guarded(Rule rule, RuleGuard guard) {}

  RuleSet(Set<String> typedSpans, Runnable onFailure) {
    this.onFailure = onFailure;
    typedSpans.forEach(name -> bySpanName.put(name, new ArrayList<>()));
  }

  RuleGuard guard(String name) {
    return guards.computeIfAbsent(name, any -> new RuleGuard(name, onFailure));
  }

  /** Adds a rule, which is evaluated after the earlier ones. */
  <R extends Rule> R add(String name, R rule) {
    RuleGuard guard = guard(name);
    rules.add(new Guarded(rule, guard));
    rule.subscribe(
        new Rule.Subscriptions() {
          @Override
          public void add(String spanName, Rule.Handler handler) {
            bySpanName
                .computeIfAbsent(spanName, any -> new ArrayList<>())
                .add(guard.around(handler));
          }

          @Override
          public void addRequests(Rule.Handler handler) {
            ofRequests.add(guard.around(handler));
          }

          @Override
          public void addContacts(Consumer<Contact> handler) {
            ofContacts.add(guard.around(handler, contact -> contact.child().arrivedAt()));
          }

          @Override
          public void addUntyped(Rule.Handler handler) {
            ofUntyped.add(guard.around(handler));
          }

          @Override
          public void addTyped(Rule.Handler handler) {
            ofTyped.add(guard.around(handler));
          }

          @Override
          public void addServerSpans(Consumer<ChildSpan> handler) {
            ofServerSpans.add(guard.around(handler, ChildSpan::arrivedAt));
          }
        });
    return rule;
  }

  /** Returns null if spans of this name are not typed. */
  List<Rule.Handler> handlersOf(String spanName) {
    return bySpanName.get(spanName);
  }

  List<Rule.Handler> requestHandlers() {
    return ofRequests;
  }

  List<Rule.Handler> handlersOfAll(boolean isTyped) {
    return isTyped ? ofTyped : ofUntyped;
  }

  void onServerSpan(ChildSpan answer) {
    for (int i = 0; i < ofServerSpans.size(); i++) {
      ofServerSpans.get(i).accept(answer);
    }
  }

  void onContact(Contact contact) {
    for (int i = 0; i < ofContacts.size(); i++) {
      ofContacts.get(i).accept(contact);
    }
  }

  void forEach(Consumer<Rule> action, long now) {
    rules.forEach(each -> each.guard().run(() -> action.accept(each.rule()), now));
  }

  Stream<BlindSpot> blindSpots() {
    return rules.stream().flatMap(each -> each.rule().blindSpots());
  }

  List<RuleHealth> health(long now) {
    return guards.values().stream().map(each -> each.health(now)).toList();
  }
}
