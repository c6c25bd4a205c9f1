package io.meshspan.agent.evidence.text;

import io.meshspan.agent.evidence.guard.ClassFiles;
import io.meshspan.agent.evidence.guard.ClassFiles.ClassFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and caches the formats of classes. It loads no class and keeps no class loader. */
final class ClassFormats {
  private static final int MAX_BYTES = 1_500_000;

  /** The formats of one class, in the order of its constant pool. */
  record Pool(String superName, List<Format> formats, List<String> secrets, int bytes) {}

  private final Map<String, Pool> cache = new LinkedHashMap<>(64, 0.75f, true);
  private final ProgramIndex index;
  private final JarScanner jars;
  private final ClassFiles files;
  private int bytes;

  ClassFormats(ProgramIndex index, JarScanner jars, ClassFiles files) {
    this.files = files;
    this.index = index;
    this.jars = jars;
  }

  /** Includes outer classes, Scala's companions and superclasses. */
  List<Pool> of(Stream<String> classNames, ClassLoader loader) {
    Map<String, Pool> pools = new LinkedHashMap<>();
    for (String className : classNames.distinct().limit(8).toList()) {
      if (jars.isSuspended && !pools.isEmpty()) {
        break; // most texts are in the innermost class
      }
      String inner = className.replace('.', '/');
      String outer = inner.split("\\$", 2)[0];
      for (String first : List.of(inner, outer, outer + "$")) {
        String name = first;
        while (name != null && !pools.containsKey(name)) {
          Pool pool = get(name, loader);
          pools.put(name, pool);
          name = jars.isSuspended ? null : pool.superName();
        }
      }
    }
    return List.copyOf(pools.values());
  }

  private Pool get(String name, ClassLoader loader) {
    String key = System.identityHashCode(loader) + name;
    Pool pool = cache.get(key);
    if (pool != null) {
      return pool;
    }
    pool = new Pool(null, List.of(), List.of(), 300);
    try {
      Optional<ClassFile> file = files.find(name, loader);
      if (file.isPresent()) {
        pool = read(file.get());
        jars.add(file.get().url, name);
      } else if (!name.endsWith("$")) {
        return pool; // without descriptors, a loader may not find a class that it has
      }
    } catch (IOException | RuntimeException | InternalError | LinkageError e) {
      return pool; // not cached, since it may be readable later
    }
    cache.put(key, pool);
    bytes += pool.bytes();
    while (bytes > MAX_BYTES) {
      bytes -= cache.remove(cache.keySet().iterator().next()).bytes();
    }
    return pool;
  }

  private Pool read(ClassFile file) throws IOException {
    try (InputStream in = new ByteArrayInputStream(file.bytes)) {
      ClassConstants constants = ClassConstants.read(in);
      if (!jars.isSuspended) {
        index.add(constants);
      }
      List<Format> formats =
          constants.strings().stream().map(Format::of).filter(it -> it.words() > 0).toList();
      int size =
          Stream.concat(
                  constants.secrets().stream(),
                  formats.stream().flatMap(it -> it.pieces().stream()))
              .mapToInt(it -> 96 + it.length())
              .sum();
      return new Pool(constants.superName(), formats, constants.secrets(), 400 + size);
    }
  }
}
