package io.meshspan.agent.ratis;

import io.meshspan.agent.library.LibraryModule;
import io.meshspan.instrumentation.ratis.RatisSupport;
import java.util.Optional;

/** A module for a part of Ratis. An application may have the client without the server. */
abstract class RatisModule extends LibraryModule {
  RatisModule(String markerClass, String root, String name) {
    super(new Library("Apache Ratis", markerClass, root), name, "meshspan-ratis", "meshspan");
  }

  @Override
  protected final Optional<String> versionProblem(ClassLoader loader) {
    return RatisSupport.versionProblem(loader);
  }
}
