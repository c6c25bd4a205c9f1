package io.meshspan.agent.evidence.counter;

import static org.assertj.core.api.Assertions.fail;

import io.meshspan.agent.evidence.EvidenceReport;
import io.meshspan.agent.evidence.guard.CallBudget;
import io.meshspan.agent.evidence.guard.Guards;
import io.meshspan.agent.evidence.guard.ThreadUsage;
import io.meshspan.agent.evidence.profile.Profile;
import io.meshspan.agent.evidence.profile.Profiles;
import io.meshspan.agent.evidence.text.KnownNames;
import io.meshspan.agent.evidence.text.PhraseFilter;
import io.meshspan.api.Meshspan;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** A real MBean server and its reader, on a clock of their own. */
public final class ObservedMBeans {
  final MBeanServer server = MBeanServerFactory.newMBeanServer();
  final CounterReader reader;
  final AtomicLong cpuNanos = new AtomicLong();

  /** The attributes of each span, by the last part of their names. */
  final List<Map<String, Object>> reports = new CopyOnWriteArrayList<>();

  final List<String> lines = new CopyOnWriteArrayList<>();

  long now = System.nanoTime();
  String redacted = "";

  private final Meshspan meshspan =
      Meshspan.of(
          OpenTelemetrySdk.builder()
              .setTracerProvider(
                  SdkTracerProvider.builder().addSpanProcessor(new Recorder()).build())
              .build());

  /** Like Dropwizard's. */
  public interface Meter {
    long getCount();

    default double getMeanRate() {
      return 0;
    }
  }

  /** Like Dropwizard's. */
  public interface Gauge {
    Object getValue();
  }

  /** Unlike a lambda, it has a class file. */
  public record Counter(AtomicLong count) implements Meter, Gauge {
    @Override
    public long getCount() {
      return count.get();
    }

    @Override
    public Object getValue() {
      return count.get();
    }
  }

  /** Only the getters that say so take time. */
  private final class Usage extends ThreadUsage {
    @Override
    public long nanoTime() {
      return now + cpuNanos.get();
    }

    @Override
    public long cpuNanos() {
      return cpuNanos.get();
    }

    @Override
    public long allocatedBytes() {
      return 0;
    }
  }

  /** Has the built-in profiles, and those in these files. */
  ObservedMBeans(String files) {
    KnownNames names = new KnownNames(() -> redacted);
    List<Profile> profiles = Profiles.load(files, warning -> fail(warning));
    reader =
        new CounterReader(
            () -> List.of(server),
            () -> new CounterLabels(profiles, names, new PhraseFilter(names, Guards.files())),
            new CallBudget(new Usage(), lines::add),
            true);
  }

  <T> void register(String name, Class<T> type, T mbean) throws JMException {
    server.registerMBean(new StandardMBean(mbean, type), new ObjectName(name));
  }

  AtomicLong meter(String name) throws JMException {
    AtomicLong count = new AtomicLong();
    register(name, Meter.class, new Counter(count));
    return count;
  }

  AtomicLong gauge(String name) throws JMException {
    AtomicLong value = new AtomicLong();
    register(name, Gauge.class, new Counter(value));
    return value;
  }

  /** Does the work once a second. */
  void run(int seconds, Runnable work) throws JMException {
    for (int second = 1; second <= seconds; second++) {
      work.run();
      now += CounterSeries.SECOND;
      if (second % 5 == 0) {
        reader.round(now, false, this::record);
      }
    }
  }

  void record(EvidenceReport report) {
    report.start(meshspan.runtime().root().detached()).close();
  }

  private final class Recorder implements SpanProcessor {
    @Override
    public void onEnd(ReadableSpan span) {
      Map<String, Object> attributes = new HashMap<>();
      span.getAttributes()
          .forEach((key, value) -> attributes.put(key.getKey().replaceFirst(".*\\.", ""), value));
      reports.add(attributes);
    }

    @Override
    public boolean isEndRequired() {
      return true;
    }

    @Override
    public void onStart(Context parent, ReadWriteSpan span) {}

    @Override
    public boolean isStartRequired() {
      return false;
    }
  }

  /** The last report of each counter that stood out. */
  List<Map<String, Object>> unusual() {
    Map<String, Map<String, Object>> last = new LinkedHashMap<>();
    reports.stream()
        .filter(each -> each.containsKey("age"))
        .forEach(each -> last.put(each.get("name") + " " + each.get("subject"), each));
    return List.copyOf(last.values());
  }
}
