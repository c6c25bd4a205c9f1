package io.meshspan.query.services;

import io.meshspan.store.node.MeshId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Assigns display names that are unique within a response: {@code stock@eu} if there are several
 * meshes, and {@code Redis (queue)} if a database has the same name.
 */
final class ComponentNames {
  private final Map<Component, String> names = new HashMap<>();

  /**
   * Names components.
   *
   * @param home the mesh whose names are not qualified; empty to qualify all
   * @param services the names of all stored services, which are never changed
   */
  ComponentNames(Collection<Component> all, Optional<MeshId> home, Set<String> services) {
    Set<String> taken = new HashSet<>();
    for (Component each : all.stream().sorted(Comparator.comparing(Component::type)).toList()) {
      boolean isHome = home.filter(each.mesh()::equals).isPresent();
      String local =
          !each.isService() && services.contains(each.name()) ? typed(each) : each.name();
      String name = isHome ? local : each.mesh().qualify(local);
      if (taken.contains(name)) {
        // MeshId.qualify adds nothing for the default mesh, which may not be the home.
        name = isHome ? typed(each) : inMesh(each.isService() ? local : typed(each), each);
      }
      while (!taken.add(name)) {
        name += "'";
      }
      names.put(each, name);
    }
  }

  /** Returns the chosen mesh, or else the only mesh of the components. */
  static Optional<MeshId> home(Optional<MeshId> chosen, Collection<Component> all) {
    List<MeshId> meshes = all.stream().map(Component::mesh).distinct().limit(2).toList();
    return chosen.or(() -> meshes.size() == 1 ? Optional.of(meshes.get(0)) : Optional.empty());
  }

  String of(Component component) {
    return names.get(component);
  }

  /** Whether this is one of the display names that the component can have. */
  static boolean isNameOf(Component component, String name) {
    return name.startsWith(component.name())
        && Stream.of(component.name(), typed(component))
            .anyMatch(local -> name.equals(local) || name.equals(inMesh(local, component)));
  }

  private static String typed(Component component) {
    return component.name() + " (" + component.type().text() + ")";
  }

  private static String inMesh(String local, Component component) {
    return local + "@" + component.mesh().name();
  }
}
