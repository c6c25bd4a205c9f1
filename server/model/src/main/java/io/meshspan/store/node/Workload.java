package io.meshspan.store.node;

import io.meshspan.store.model.Resource;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How a process is run, which tells whether its end is expected. */
public enum Workload {
  /** A pod of a StatefulSet: a member. */
  STATEFUL_POD,
  /** Any other pod that is meant to keep running. */
  POD,
  /** A job, a cron job or a serverless function. */
  JOB,
  /** The resource does not say. */
  UNKNOWN;

  /** Kubernetes numbers the pods of a StatefulSet; other pods end with five random characters. */
  private static final Pattern ORDINAL = Pattern.compile("-[0-9]{1,3}$");

  static Workload of(Resource resource) {
    if (has(resource, "k8s.job.name", "k8s.cronjob.name", "faas.name", "faas.instance")) {
      return JOB;
    }
    if (!has(resource, "k8s.pod.name")) {
      return UNKNOWN;
    }
    return has(resource, "k8s.statefulset.name")
            || ORDINAL.matcher(ResourceText.of(resource, "k8s.pod.name")).find()
        ? STATEFUL_POD
        : POD;
  }

  private static boolean has(Resource resource, String... keys) {
    return Stream.of(keys).anyMatch(key -> !ResourceText.of(resource, key).isEmpty());
  }
}
