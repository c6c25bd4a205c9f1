package io.meshspan.agent.packager;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Replaces the {@code invokedynamic} of lambdas and of records' methods with ordinary code. The JVM
 * would otherwise generate a class for each in the application's process, and then compile the
 * generator.
 */
final class Desugaring {
  private Desugaring() {}

  /** Returns the new class file and those of its lambdas, by internal name. */
  static Map<String, byte[]> apply(byte[] original) {
    return rewrite(original, true);
  }

  /**
   * Leaves the lambdas alone. JDK 17 caches the last record whose methods it has linked, so a
   * record of the hooks would keep an undeployed application's class loader.
   */
  static byte[] applyToRecord(byte[] original) {
    return rewrite(original, false).values().iterator().next();
  }

  private static Map<String, byte[]> rewrite(byte[] original, boolean withLambdas) {
    ClassNode host = new ClassNode();
    new ClassReader(original).accept(host, 0);
    Map<String, LambdaClass> lambdas = new TreeMap<>();
    for (MethodNode method : List.copyOf(host.methods)) {
      for (AbstractInsnNode instruction : method.instructions.toArray()) {
        if (!(instruction instanceof InvokeDynamicInsnNode site)) {
          continue;
        }
        if (withLambdas && site.bsm.getName().equals("metafactory")) {
          String implemented = Type.getReturnType(site.desc) + site.name + site.bsmArgs[0];
          String name = host.name + "$$Lambda" + lambdas.size();
          method.instructions.set(
              site,
              lambdas
                  .computeIfAbsent(implemented, any -> new LambdaClass(name, host, site))
                  .add(site));
        } else if (site.bsm.getOwner().equals("java/lang/runtime/ObjectMethods")) {
          RecordMethods.rewrite(host, method, site);
        }
      }
    }
    Map<String, byte[]> files = new TreeMap<>();
    lambdas.values().forEach(each -> files.put(each.name(), each.finish()));
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    host.accept(writer);
    files.put(host.name, writer.toByteArray());
    return files;
  }
}
