package io.meshspan.diagnosis.rules;

import io.meshspan.diagnosis.contact.Child;
import io.meshspan.diagnosis.contact.Contact;
import io.meshspan.diagnosis.coverage.RuleHealth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The registered rules and their subscriptions. Each rule runs inside a {@link Fence}. */
final class RuleSet {
  private final Runnable onFailure;
  private final Map<String, Fence> fences = new LinkedHashMap<>();
  private final List<Fenced> rules = new ArrayList<>();
  private final Map<String, List<Rule.Handler>> bySpanName = new HashMap<>();
  private final List<Rule.Handler> ofRequests = new ArrayList<>();
  private final List<Consumer<Contact>> ofContacts = new ArrayList<>();

  private final List<Rule.Handler> ofUntyped = new ArrayList<>();
  private final List<Rule.Handler> ofTyped = new ArrayList<>();
  private final List<Consumer<Child>> ofAnswers = new ArrayList<>();

  private record Fenced(Rule rule, Fence fence) {}

  RuleSet(Set<String> typedSpans, Runnable onFailure) {
    this.onFailure = onFailure;
    typedSpans.forEach(name -> bySpanName.put(name, new ArrayList<>()));
  }

  Fence fence(String name) {
    return fences.computeIfAbsent(name, any -> new Fence(name, onFailure));
  }

  /** Adds a rule, which is evaluated after the earlier ones. */
  <R extends Rule> R add(String name, R rule) {
    Fence fence = fence(name);
    rules.add(new Fenced(rule, fence));
    rule.subscribe(
        new Rule.Subscriptions() {
          @Override
          public void add(String spanName, Rule.Handler handler) {
            bySpanName
                .computeIfAbsent(spanName, any -> new ArrayList<>())
                .add(fence.around(handler));
          }

          @Override
          public void addRequests(Rule.Handler handler) {
            ofRequests.add(fence.around(handler));
          }

          @Override
          public void addContacts(Consumer<Contact> handler) {
            ofContacts.add(fence.around(handler, contact -> contact.child().arrivedAt()));
          }

          @Override
          public void addUntyped(Rule.Handler handler) {
            ofUntyped.add(fence.around(handler));
          }

          @Override
          public void addTyped(Rule.Handler handler) {
            ofTyped.add(fence.around(handler));
          }

          @Override
          public void addAnswers(Consumer<Child> handler) {
            ofAnswers.add(fence.around(handler, Child::arrivedAt));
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

  void onAnswer(Child answer) {
    for (int i = 0; i < ofAnswers.size(); i++) {
      ofAnswers.get(i).accept(answer);
    }
  }

  void onContact(Contact contact) {
    for (int i = 0; i < ofContacts.size(); i++) {
      ofContacts.get(i).accept(contact);
    }
  }

  void forEach(Consumer<Rule> action, long now) {
    rules.forEach(each -> each.fence().run(() -> action.accept(each.rule()), now));
  }

  List<RuleHealth> health(long now) {
    return fences.values().stream().map(each -> each.health(now)).toList();
  }
}
