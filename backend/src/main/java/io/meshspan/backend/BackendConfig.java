package io.meshspan.backend;

import static java.util.Objects.requireNonNull;

import io.meshspan.backend.access.Access;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.sampling.SamplingStrategies;
import io.meshspan.store.StoreLimits;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The configuration of a backend.
 *
 * @param data where spans are stored; empty for a store in memory
 * @param sampling strategies for the remote samplers of Jaeger's tracers
 * @param webhook receives the incidents of the diagnosis
 */
public record BackendConfig(
    Ports ports,
    Optional<DataDirectory> data,
    StoreLimits storeLimits,
    ReceiveLimits receiveLimits,
    SamplingStrategies sampling,
    Access access,
    Optional<URI> webhook) {
  public BackendConfig {
    requireNonNull(ports, "ports");
    requireNonNull(data, "data");
    requireNonNull(storeLimits, "storeLimits");
    requireNonNull(receiveLimits, "receiveLimits");
    requireNonNull(sampling, "sampling");
    requireNonNull(access, "access");
    requireNonNull(webhook, "webhook");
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
        StoreLimits.ofThisJvm(),
        ReceiveLimits.standard(),
        SamplingStrategies.everything(),
        Access.onLoopback(),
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
    return new BackendConfig(
        ports, Optional.of(directory), storeLimits, receiveLimits, sampling, access, webhook);
  }

  public BackendConfig withAccess(Access newAccess) {
    return new BackendConfig(ports, data, storeLimits, receiveLimits, sampling, newAccess, webhook);
  }

  public BackendConfig withStoreLimits(StoreLimits limits) {
    return new BackendConfig(ports, data, limits, receiveLimits, sampling, access, webhook);
  }

  public BackendConfig withReceiveLimits(ReceiveLimits limits) {
    return new BackendConfig(ports, data, storeLimits, limits, sampling, access, webhook);
  }

  public BackendConfig withMessageLimit(MessageLimit limit) {
    return withReceiveLimits(limit.receiveLimits());
  }

  public BackendConfig withSampling(SamplingStrategies strategies) {
    return new BackendConfig(ports, data, storeLimits, receiveLimits, strategies, access, webhook);
  }

  public BackendConfig withWebhook(Optional<URI> url) {
    return new BackendConfig(ports, data, storeLimits, receiveLimits, sampling, access, url);
  }
}
