package io.meshspan.instrumentation.ratis;

import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import java.util.List;
import java.util.Optional;

/** The hooks of a part of Ratis. An application may have the client without the server. */
abstract class RatisLibrary implements LibraryHooks {
  private final String part;
  private final String markerClass;
  private final String root;

  RatisLibrary(String part, String markerClass, String root) {
    this.part = part;
    this.markerClass = markerClass;
    this.root = root;
  }

  @Override
  public final String name() {
    return "Apache Ratis";
  }

  @Override
  public final List<String> instrumentationNames() {
    return List.of("meshspan-ratis-" + part, "meshspan-ratis");
  }

  @Override
  public final String markerClass() {
    return markerClass;
  }

  @Override
  public final String root() {
    return root;
  }

  @Override
  public final boolean isServer() {
    return false;
  }

  @Override
  public final Optional<String> version(ClassLoader loader) {
    return RatisVersion.of(loader);
  }

  @Override
  public final Optional<String> versionProblem(ClassLoader loader) {
    return RatisVersion.problem(loader);
  }
}
