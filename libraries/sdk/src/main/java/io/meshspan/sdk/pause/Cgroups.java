package io.meshspan.sdk.pause;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the control groups that can limit a process; see cgroups(7). Internal. */
public final class Cgroups {
  private Cgroups() {}

  /** Empty on other systems than Linux. */
  static List<Path> ofThisProcess() {
    return of("cpu", read(Path.of("/proc/self/cgroup")), read(Path.of("/proc/self/mountinfo")));
  }

  /**
   * The directories of a process's group and of its visible ancestors, innermost first.
   *
   * @param memberships the text of {@code /proc/PID/cgroup}
   * @param mounts the text of {@code /proc/PID/mountinfo}
   */
  public static List<Path> of(String controller, String memberships, String mounts) {
    String unified = null;
    for (String line : memberships.split("\n", -1)) {
      String[] fields = line.split(":", 3);
      if (fields.length == 3 && has(controller, fields[1])) {
        return directories(controller, fields[2], "cgroup", mounts);
      } else if (fields.length == 3 && fields[1].isEmpty()) {
        unified = fields[2];
      }
    }
    return unified == null ? List.of() : directories(controller, unified, "cgroup2", mounts);
  }

  private static List<Path> directories(
      String controller, String group, String fileSystem, String mounts) {
    for (String line : mounts.split("\n", -1)) {
      List<String> fields = List.of(line.split(" ", -1));
      int type = fields.indexOf("-") + 1;
      if (type > 6
          && type + 2 < fields.size()
          && fields.get(type).equals(fileSystem)
          && (fileSystem.equals("cgroup2") || has(controller, fields.get(type + 2)))) {
        try {
          return below(Path.of(unescape(fields.get(4))), Path.of(unescape(fields.get(3))), group);
        } catch (InvalidPathException e) {
          return List.of();
        }
      }
    }
    return List.of();
  }

  /** A container's mount often shows only its own group, which is then the mount's root. */
  private static List<Path> below(Path mountPoint, Path root, String group) {
    List<Path> directories = new ArrayList<>(List.of(mountPoint));
    Path own = Path.of(group);
    if (own.startsWith(root) && own.equals(own.normalize())) {
      for (int i = root.getNameCount(); i < own.getNameCount(); i++) {
        directories.add(0, directories.get(0).resolve(own.getName(i)));
      }
    }
    return directories;
  }

  private static boolean has(String controller, String controllers) {
    return List.of(controllers.split(",", -1)).contains(controller);
  }

  /** Decodes a path of {@code mountinfo}. */
  public static String unescape(String field) {
    return field.replace("\\040", " ").replace("\\134", "\\");
  }

  /** The text of a file; empty if it cannot be read. An interrupt does not end the read. */
  public static String read(Path file) {
    try (InputStream in = new FileInputStream(file.toFile())) {
      // readAllBytes makes four system calls to learn a size that the kernel's files do not have.
      ByteArrayOutputStream text = new ByteArrayOutputStream();
      byte[] buffer = new byte[1024];
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        text.write(buffer, 0, count);
      }
      return text.toString(UTF_8);
    } catch (IOException | SecurityException e) {
      return "";
    }
  }
}
