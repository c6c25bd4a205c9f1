package io.meshspan.diagnosis;

import io.meshspan.diagnosis.coverage.Coverage;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.vitals.VitalsSnapshot;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.function.Consumer;

/** A running diagnosis, in this process or in another one. Thread-safe. */
public interface FindingSource {
  /** The findings at the last evaluation, oldest first. */
  List<Finding> findings();

  /** The findings, followed by the latest withdrawn ones. */
  List<Finding> findingsAndWithdrawn();

  /** Returns the coverage. With thousands of nodes it may be several seconds old. */
  Coverage coverage();

  /** The figures of all clusters and services, a few seconds old. */
  VitalsSnapshot vitals();

  /**
   * Stops tracking a node and ends its findings. May block.
   *
   * @return false if the node is unknown
   */
  boolean forget(MeshId mesh, String node);

  /** Closes findings as the new normal, in the name of an operator. May block. */
  void accept(List<Finding> findings, String by);

  /** Whether a mesh has a node of this name. May block. */
  boolean knows(MeshId mesh, String node);

  /** Adds a listener for findings that begin, change, end or are withdrawn. It must not block. */
  void addListener(Consumer<List<Finding>> listener);

  /** Returns true if this process computes the findings, and false if it copies the leader's. */
  boolean isLeader();
}
