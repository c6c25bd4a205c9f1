package io.meshspan.agent.packager;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.commons.ClassRemapper;
import net.bytebuddy.jar.asm.commons.Remapper;
import net.bytebuddy.utility.OpenedClassReader;

/** Collects the classes, methods and fields that a class file refers to. */
final class ClassReferences extends Remapper {
  private final Set<String> classes = new TreeSet<>();
  private final Set<String> members = new TreeSet<>();

  private ClassReferences() {
    super(OpenedClassReader.ASM_API);
  }

  static ClassReferences of(String className) throws IOException {
    ClassReferences references = new ClassReferences();
    read(className)
        .accept(new ClassRemapper(new ClassWriter(0), references), ClassReader.SKIP_DEBUG);
    return references;
  }

  /** The superclass and the interfaces. Loads no class, since the library's are absent. */
  static List<String> supertypesOf(String className) throws IOException {
    ClassReader type = read(className);
    return Stream.concat(Stream.of(type.getSuperName()), Stream.of(type.getInterfaces()))
        .map(name -> name.replace('/', '.'))
        .toList();
  }

  private static ClassReader read(String className) throws IOException {
    String file = className.replace('.', '/') + ".class";
    try (InputStream content = ClassReferences.class.getClassLoader().getResourceAsStream(file)) {
      return new ClassReader(content.readAllBytes());
    }
  }

  Set<String> classes() {
    return classes;
  }

  /** Each as {@code class member descriptor}. */
  Set<String> members() {
    return members;
  }

  @Override
  public String map(String internalName) {
    classes.add(internalName.replace('/', '.'));
    return internalName;
  }

  @Override
  public String mapMethodName(String owner, String name, String descriptor) {
    return mapFieldName(owner, name, descriptor);
  }

  @Override
  public String mapFieldName(String owner, String name, String descriptor) {
    members.add(owner.replace('/', '.') + " " + name + " " + descriptor);
    return name;
  }
}
