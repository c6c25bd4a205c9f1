package io.meshspan.backend.diagnosis;

import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.backend.alerting.DeliveryCounts;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.silence.Silences;
import io.meshspan.store.model.Span;
import java.net.URI;
import java.util.List;

/** A backend's diagnosis, with its silences and alerts. Thread-safe. */
public interface BackendDiagnosis extends AutoCloseable {
  FindingSource source();

  Silences silences();

  /** The counts of each receiver of this backend's alerts. */
  List<DeliveryCounts> deliveries();

  /** Takes spans that this backend has stored. The list must not change afterwards. */
  void onStored(List<Span> batch);

  /**
   * To be called once, when the backend accepts spans.
   *
   * @param page where the backend serves its page
   */
  void start(AlertingConfig alerts, URI page);

  @Override
  void close();
}
