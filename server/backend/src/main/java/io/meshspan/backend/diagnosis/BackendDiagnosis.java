package io.meshspan.backend.diagnosis;

import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.backend.alerting.DeliveryCounts;
import io.meshspan.backend.alerting.Explanations;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.state.StateStore;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A backend's diagnosis, with its silences and alerts. Thread-safe. */
public interface BackendDiagnosis extends AutoCloseable {
  FindingSource source();

  Silences silences();

  /** The delivery counts of this backend's alerts, one for each receiver. */
  List<DeliveryCounts> deliveries();

  /** The current consumer groups. Empty unless this backend is the leader. */
  Map<MeshId, List<GroupLag>> consumerGroups();

  /** Receives spans that this backend has stored. The list must not change afterwards. */
  void onStored(List<Span> batch);

  /**
   * Starts the diagnosis. Call it once, when the backend accepts spans.
   *
   * @param page the URL of this backend's page
   */
  void start(AlertingConfig alerts, URI page, Explanations explanations);

  /** Where the suggestions of a language model are kept, for all backends and later runs. */
  Optional<StateStore> suggestionStore();

  @Override
  void close();
}
