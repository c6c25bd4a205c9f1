package io.meshspan.agent.packager;

import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Generates the extension's instrumentation modules. OpenTelemetry's agent finds modules with a
 * service loader, so each library needs a subclass of {@code ModuleEntry}.
 */
final class ModuleEntries {
  private static final String ENTRY = "io/meshspan/agent/entry/ModuleEntry";
  private static final String SERVICES =
      "META-INF/services/io.opentelemetry.javaagent.extension.instrumentation.InstrumentationModule";

  private ModuleEntries() {}

  static void write(Path classes, List<LibraryHooks> libraries) throws IOException {
    StringBuilder services = new StringBuilder();
    for (LibraryHooks library : libraries) {
      String name = ENTRY + "$" + library.getClass().getSimpleName().replaceFirst("Library$", "");
      Files.write(classes.resolve(name + ".class"), subclass(name, library.getClass().getName()));
      services.append(name).append('\n');
    }
    services.append(ENTRY).append("$Traced\n");
    Files.writeString(classes.resolve(SERVICES), services.toString().replace('/', '.'));
  }

  /** A class for Java 8 whose constructor calls {@code super(hooksClass)}. */
  private static byte[] subclass(String name, String hooksClass) {
    ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.visit(Opcodes.V1_8, Opcodes.ACC_PUBLIC | Opcodes.ACC_SUPER, name, null, ENTRY, null);
    MethodVisitor code = type.visitMethod(Opcodes.ACC_PUBLIC, "<init>", "()V", null, null);
    code.visitVarInsn(Opcodes.ALOAD, 0);
    code.visitLdcInsn(hooksClass);
    code.visitMethodInsn(Opcodes.INVOKESPECIAL, ENTRY, "<init>", "(Ljava/lang/String;)V", false);
    code.visitInsn(Opcodes.RETURN);
    code.visitMaxs(0, 0);
    return type.toByteArray();
  }
}
