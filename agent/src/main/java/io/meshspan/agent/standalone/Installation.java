package io.meshspan.agent.standalone;

import io.meshspan.instrumentation.common.hooks.Hook;
import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The hooks of one library in one class loader of the application. Thread-safe. */
final class Installation {
  private final LibraryHooks library;
  private final ClassLoader application;
  private final Weavers weavers;
  private final String id;
  private final Set<String> classNames = new HashSet<>();
  private final Set<String> supertypeNames = new HashSet<>();
  private final Map<String, Prepared> prepared = new ConcurrentHashMap<>();
  private final Set<String> transformed = ConcurrentHashMap.newKeySet();
  private volatile Reference<Weaver> weaver = new WeakReference<>(null);

  /** A class file with and without its hooks. */
  private static final class Prepared {
    final byte[] original;
    final byte[] woven;

    Prepared(byte[] original, byte[] woven) {
      this.original = original;
      this.woven = woven;
    }
  }

  Installation(LibraryHooks library, ClassLoader application, Weavers weavers) {
    this.library = library;
    this.application = application;
    this.weavers = weavers;
    // Differs between sessions too, so that the JVM links the call sites again after an attach.
    id = library.root() + "@" + System.nanoTime();
    for (Hook hook : library.hooks()) {
      classNames.add(hook.className());
      if (hook.target() == Hook.Target.SUBTYPES) {
        supertypeNames.add(hook.className());
      }
    }
  }

  LibraryHooks library() {
    return library;
  }

  String id() {
    return id;
  }

  /**
   * Checks the library, and weaves all its classes ahead of their loading. So none gets a hook
   * unless all can, and a class that is loaded later does not need Byte Buddy.
   *
   * @return why the library must be left alone
   */
  Optional<String> prepare() throws IOException {
    Weaver current = weaver();
    Optional<String> problem = current.problem();
    if (problem.isPresent()) {
      return problem;
    }
    for (String name : classNames) {
      try (InputStream file = application.getResourceAsStream(name.replace('.', '/') + ".class")) {
        if (file != null) {
          byte[] original = file.readAllBytes();
          prepared.put(name, new Prepared(original, current.weave(name, original)));
        }
      }
    }
    return Optional.empty();
  }

  /** Whether classes of the application itself may need hooks, such as its state machines. */
  boolean hooksSubtypes() {
    return !supertypeNames.isEmpty();
  }

  /** Returns the class file with its hooks; null if it has none. */
  byte[] transform(ClassLoader loader, String className, byte[] original) {
    boolean isNamed = classNames.contains(className);
    if (!(isNamed || hooksSubtypes()) || !isRelated(loader)) {
      return null;
    }
    Prepared known = prepared.remove(className);
    // The bytes differ after another agent, and in a retransformation.
    byte[] woven =
        known != null && Arrays.equals(known.original, original)
            ? known.woven
            : weaver().weave(className, original);
    if (isNamed || woven != null) {
      transformed.add(className);
    }
    return woven;
  }

  /** Whether a class has hooks, or should have. */
  boolean appliesTo(Class<?> type) {
    return (classNames.contains(type.getName()) || (hooksSubtypes() && isSubtype(type)))
        && isRelated(type.getClassLoader());
  }

  /** Whether a class needs hooks, but was loaded before this installation. True only once. */
  boolean claimMissed(Class<?> type) {
    return appliesTo(type) && transformed.add(type.getName());
  }

  private boolean isSubtype(Class<?> type) {
    if (type == null || type.getClassLoader() == null) {
      return false;
    }
    for (Class<?> implemented : type.getInterfaces()) {
      if (isSubtype(implemented)) {
        return true;
      }
    }
    return supertypeNames.contains(type.getName()) || isSubtype(type.getSuperclass());
  }

  /** A library's jars and its users may be in different loaders of one chain. */
  private boolean isRelated(ClassLoader loader) {
    return loader != null && (isWithin(loader, application) || isWithin(application, loader));
  }

  private static boolean isWithin(ClassLoader loader, ClassLoader ancestor) {
    for (ClassLoader each = loader; each != null; each = each.getParent()) {
      if (each == ancestor) {
        return true;
      }
    }
    return false;
  }

  /** The static method that advice refers to. */
  MethodHandle link(String owner, String name, MethodType type)
      throws ReflectiveOperationException {
    Class<?> target = Class.forName(owner, false, library.getClass().getClassLoader());
    return MethodHandles.privateLookupIn(target, MethodHandles.lookup())
        .findStatic(target, name, type);
  }

  private Weaver weaver() {
    Weaver current = weaver.get();
    if (current == null) {
      current = weavers.create(library, application, id);
      // With hooks in subtypes, every class that is loaded needs it.
      weaver = hooksSubtypes() ? new SoftReference<>(current) : new WeakReference<>(current);
    }
    return current;
  }
}
