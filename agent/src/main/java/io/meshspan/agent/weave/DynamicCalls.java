package io.meshspan.agent.weave;

import io.meshspan.agent.boot.MeshspanAgent;
import java.lang.invoke.CallSite;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import net.bytebuddy.utility.OpenedClassReader;

/**
 * Rewrites advice, so that it reaches Meshspan's static methods by {@code invokedynamic}. The
 * library's class loader then needs none of their classes. The call sites are constant, so the JIT
 * compiler inlines through them.
 */
final class DynamicCalls extends MethodVisitor {
  private static final String OWN = "io/meshspan/";
  private static final Handle BOOTSTRAP =
      new Handle(
          Opcodes.H_INVOKESTATIC,
          Type.getInternalName(MeshspanAgent.class),
          "link",
          MethodType.methodType(
                  CallSite.class,
                  MethodHandles.Lookup.class,
                  String.class,
                  MethodType.class,
                  String.class,
                  String.class)
              .toMethodDescriptorString(),
          false);

  private final String installation;

  private DynamicCalls(MethodVisitor next, String installation) {
    super(OpenedClassReader.ASM_API, next);
    this.installation = installation;
  }

  /**
   * Returns the new class file.
   *
   * @throws IllegalArgumentException if the advice uses Meshspan's classes in another way
   */
  static byte[] rewrite(byte[] advice, String installation) {
    ClassWriter writer = new ClassWriter(0);
    ClassVisitor rewriter =
        new ClassVisitor(OpenedClassReader.ASM_API, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] thrown) {
            MethodVisitor next = super.visitMethod(access, name, descriptor, signature, thrown);
            if ((access & Opcodes.ACC_STATIC) == 0) {
              return next;
            }
            refuseOwn(descriptor);
            return new DynamicCalls(next, installation);
          }
        };
    new ClassReader(advice).accept(rewriter, ClassReader.SKIP_DEBUG);
    return writer.toByteArray();
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean isInterface) {
    if (opcode == Opcodes.INVOKESTATIC && owner.startsWith(OWN)) {
      refuseOwn(descriptor);
      super.visitInvokeDynamicInsn(
          name, descriptor, BOOTSTRAP, installation, owner.replace('/', '.'));
    } else {
      refuseOwn(owner);
      super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
    refuseOwn(owner);
    super.visitFieldInsn(opcode, owner, name, descriptor);
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    refuseOwn(type);
    super.visitTypeInsn(opcode, type);
  }

  private static void refuseOwn(String types) {
    if (types.contains(OWN)) {
      throw new IllegalArgumentException(
          "advice may use only static methods of Meshspan's classes, but has " + types);
    }
  }
}
