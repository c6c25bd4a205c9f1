package io.meshspan.agent.evidence.guard;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.util.Optional;

/** Reads class files. A class loader of the application, and its URLs, are its code. */
public final class ClassFiles {
  /** The JDK's largest classes have about a quarter of this. */
  private static final int MAX_BYTES = 2 << 20;

  private final GuardedCalls calls;

  /** A class file, and where it was found. */
  public static final class ClassFile {
    public final String url;
    public final byte[] bytes;

    private ClassFile(String url, byte[] bytes) {
      this.url = url;
      this.bytes = bytes;
    }
  }

  public ClassFiles(GuardedCalls calls) {
    this.calls = calls;
  }

  /**
   * Asks the loader, and then the system class loader. Empty if neither has the file.
   *
   * @param name such as {@code java/lang/String}
   * @param loader null if it is unknown
   * @throws IOException if the file cannot be read now
   */
  public Optional<ClassFile> find(String name, ClassLoader loader) throws IOException {
    Optional<ClassFile> found = loader == null ? Optional.empty() : ask(loader, name);
    return found.isPresent() ? found : ask(ClassLoader.getSystemClassLoader(), name);
  }

  private Optional<ClassFile> ask(ClassLoader loader, String name) throws IOException {
    String type = loader.getClass().getName();
    if (type.startsWith("jdk.internal.loader.ClassLoaders$")) {
      return read(loader, name);
    }
    String callee = "the class loader " + type + "@" + System.identityHashCode(loader);
    return Optional.ofNullable(calls.call(CallKind.CLASS_FILE, callee, () -> read(loader, name)))
        .orElseThrow(() -> new IOException(callee + " gave no answer"));
  }

  /** Runs the loader's code on this thread, which must be guarded already. */
  public static Optional<ClassFile> read(ClassLoader loader, String name) throws IOException {
    URL url = loader.getResource(name + ".class");
    if (url == null) {
      return Optional.empty();
    }
    URLConnection connection = url.openConnection();
    connection.setUseCaches(false); // a cached jar stays open
    try (InputStream in = connection.getInputStream()) {
      return Optional.of(new ClassFile(url.toString(), in.readNBytes(MAX_BYTES)));
    }
  }
}
