package io.meshspan.query.services;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.meshspan.store.node.CallTarget;
import io.meshspan.store.node.MeshId;
import java.util.Locale;

/**
 * A service or a dependency.
 *
 * @param mesh for a dependency, that of its callers
 * @param name the name that findings also use
 */
public record Component(Type type, MeshId mesh, @JsonIgnore String name) {
  public enum Type {
    SERVICE,
    DATABASE,
    QUEUE,
    /** An address that sends no spans. */
    SERVER;

    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static Component of(CallTarget target, MeshId mesh) {
    Type type =
        switch (target.type()) {
          case DATABASE -> Type.DATABASE;
          case QUEUE -> Type.QUEUE;
          case SERVER -> Type.SERVER;
        };
    return new Component(type, mesh, target.name());
  }

  /** The callee of client spans that do not identify their target. */
  static Component unknown(MeshId mesh) {
    return new Component(Type.SERVER, mesh, "unknown server");
  }

  public boolean isService() {
    return type == Type.SERVICE;
  }

  // A view compares components for each span, and the generated methods are slow in a new JVM.
  @Override
  public boolean equals(Object other) {
    return other instanceof Component that
        && type == that.type
        && name.equals(that.name)
        && mesh.equals(that.mesh);
  }

  @Override
  public int hashCode() {
    return 31 * mesh.hashCode() + name.hashCode();
  }
}
