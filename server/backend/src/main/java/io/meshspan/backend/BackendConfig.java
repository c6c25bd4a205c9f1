package io.meshspan.backend;

import static java.util.Objects.requireNonNull;

import io.meshspan.backend.access.Access;
import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.backend.changes.LanguageModel;
import io.meshspan.backend.family.Families;
import io.meshspan.backend.page.LogsLink;
import io.meshspan.backend.page.TraceLink;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.sampling.SamplingStrategies;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.store.clickhouse.ClickHouseOptions;
import io.meshspan.store.memory.StoreLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The configuration of a backend.
 *
 * @param data the directory that stores spans; with neither it nor ClickHouse, they are in memory
 * @param clickHouse the database that stores spans, which several backends can share
 * @param sampling strategies for the remote samplers of Jaeger's tracers
 * @param alerting the receivers of alerts
 * @param traceLink the URL template of traces in another backend
 * @param logsLinks the URL templates of the user's log store
 */
public record BackendConfig(
    Ports ports,
    Optional<DataDirectory> data,
    Optional<ClickHouseOptions> clickHouse,
    StoreLimits storeLimits,
    ReceiveLimits receiveLimits,
    SamplingStrategies sampling,
    Access access,
    SettingsSource diagnosis,
    AlertingConfig alerting,
    Optional<TraceLink> traceLink,
    List<LogsLink> logsLinks,
    Families families,
    Optional<LanguageModel> model) {
  public BackendConfig {
    requireNonNull(ports, "ports");
    requireNonNull(data, "data");
    requireNonNull(clickHouse, "clickHouse");
    requireNonNull(storeLimits, "storeLimits");
    requireNonNull(receiveLimits, "receiveLimits");
    requireNonNull(sampling, "sampling");
    requireNonNull(access, "access");
    requireNonNull(diagnosis, "diagnosis");
    requireNonNull(alerting, "alerting");
    requireNonNull(traceLink, "traceLink");
    logsLinks = List.copyOf(logsLinks);
  }

  /** The standard ports on loopback, a store in memory, and limits for this JVM. */
  public static BackendConfig standard() {
    return on(Ports.standard());
  }

  /** Other ports on loopback, a store in memory, and limits for this JVM. */
  public static BackendConfig on(Ports ports) {
    return new BackendConfig(
        ports,
        Optional.empty(),
        Optional.empty(),
        StoreLimits.ofThisJvm(),
        ReceiveLimits.standard(),
        SamplingStrategies.everything(),
        Access.onLoopback(),
        DiagnosisSettings.DEFAULTS,
        AlertingConfig.none(),
        Optional.empty(),
        List.of(),
        Families.BUILT_IN,
        Optional.empty());
  }

  /** Free ports; {@link Backend#ports} returns them. */
  public static BackendConfig onFreePorts() {
    return on(Ports.free());
  }

  /** Stores spans in a directory, which is created if it is missing. */
  public BackendConfig withData(Path directory) {
    return withData(DataDirectory.at(directory));
  }

  public BackendConfig withData(DataDirectory directory) {
    return with(
        copy -> {
          copy.data = Optional.of(directory);
          copy.clickHouse = Optional.empty();
        });
  }

  /** Stores spans in ClickHouse instead of a directory. */
  public BackendConfig withClickHouse(ClickHouseOptions options) {
    return with(
        copy -> {
          copy.data = Optional.empty();
          copy.clickHouse = Optional.of(options);
        });
  }

  public BackendConfig withAccess(Access newAccess) {
    return with(copy -> copy.access = newAccess);
  }

  public BackendConfig withStoreLimits(StoreLimits limits) {
    return with(copy -> copy.storeLimits = limits);
  }

  public BackendConfig withReceiveLimits(ReceiveLimits limits) {
    return with(copy -> copy.receiveLimits = limits);
  }

  public BackendConfig withMessageLimit(MessageLimit limit) {
    return withReceiveLimits(limit.receiveLimits());
  }

  public BackendConfig withSampling(SamplingStrategies strategies) {
    return with(copy -> copy.sampling = strategies);
  }

  public BackendConfig withDiagnosis(SettingsSource settings) {
    return withFamilies(families, settings);
  }

  /** Sets the families, with settings that were read for their kinds of finding. */
  public BackendConfig withFamilies(Families known, SettingsSource settings) {
    return with(
        copy -> {
          copy.families = known;
          copy.diagnosis = settings;
        });
  }

  public BackendConfig withAlerting(AlertingConfig receivers) {
    return with(copy -> copy.alerting = receivers);
  }

  public BackendConfig withTraceLink(TraceLink link) {
    return with(copy -> copy.traceLink = Optional.of(link));
  }

  public BackendConfig withLogsLinks(List<LogsLink> links) {
    return with(copy -> copy.logsLinks = links);
  }

  /** Asks this language model about incidents; empty for none. */
  public BackendConfig withModel(Optional<LanguageModel> asked) {
    return with(copy -> copy.model = asked);
  }

  private BackendConfig with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return copy.toConfig();
  }

  /** A mutable copy of this configuration. */
  private final class Copy {
    Optional<DataDirectory> data = data();
    Optional<ClickHouseOptions> clickHouse = clickHouse();
    StoreLimits storeLimits = storeLimits();
    ReceiveLimits receiveLimits = receiveLimits();
    SamplingStrategies sampling = sampling();
    Access access = access();
    SettingsSource diagnosis = diagnosis();
    AlertingConfig alerting = alerting();
    Optional<TraceLink> traceLink = traceLink();
    List<LogsLink> logsLinks = logsLinks();
    Families families = families();
    Optional<LanguageModel> model = model();

    BackendConfig toConfig() {
      return new BackendConfig(
          ports,
          data,
          clickHouse,
          storeLimits,
          receiveLimits,
          sampling,
          access,
          diagnosis,
          alerting,
          traceLink,
          logsLinks,
          families,
          model);
    }
  }
}
