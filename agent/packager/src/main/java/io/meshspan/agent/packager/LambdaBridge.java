package io.meshspan.agent.packager;

import java.util.Arrays;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/**
 * A static method that runs a lambda. It is in the lambda's host class, since the target may be
 * private.
 */
final class LambdaBridge {
  static final Type OBJECT = Type.getType(Object.class);

  private LambdaBridge() {}

  /**
   * Adds the method. It takes the {@link #erased} captured values, and then the lambda's arguments.
   */
  static Method addTo(ClassNode host, InvokeDynamicInsnNode site) {
    Type declared = (Type) site.bsmArgs[0];
    Handle target = (Handle) site.bsmArgs[1];
    Type[] arguments =
        concat(Type.getArgumentTypes(site.desc), ((Type) site.bsmArgs[2]).getArgumentTypes());
    Method bridge =
        new Method(
            "lambda$" + host.methods.size() + "$bridge",
            declared.getReturnType(),
            erased(arguments));
    GeneratorAdapter code =
        new GeneratorAdapter(
            Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC,
            bridge,
            null,
            null,
            host);

    Type owner = Type.getObjectType(target.getOwner());
    Type[] parameters = Type.getArgumentTypes(target.getDesc());
    Type result = Type.getReturnType(target.getDesc());
    if (target.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
      code.newInstance(owner);
      code.dup();
      result = owner;
    } else if (target.getTag() != Opcodes.H_INVOKESTATIC) {
      parameters = concat(new Type[] {owner}, parameters);
    }
    for (int i = 0; i < arguments.length; i++) {
      code.loadArg(i);
      convert(code, arguments[i], parameters[i]);
    }
    code.visitMethodInsn(
        opcodeOf(target),
        target.getOwner(),
        target.getName(),
        target.getDesc(),
        target.isInterface());
    if (declared.getReturnType().getSort() != Type.VOID) {
      convert(code, result, declared.getReturnType());
    }
    code.returnValue();
    code.endMethod();
    return bridge;
  }

  /** Replaces each reference type with Object, so that the verifier loads no class for it. */
  static Type[] erased(Type[] types) {
    return Arrays.stream(types).map(type -> isPrimitive(type) ? type : OBJECT).toArray(Type[]::new);
  }

  static boolean isPrimitive(Type type) {
    return type.getSort() < Type.ARRAY;
  }

  private static int opcodeOf(Handle target) {
    return switch (target.getTag()) {
      case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
      case Opcodes.H_INVOKEVIRTUAL -> Opcodes.INVOKEVIRTUAL;
      case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
      default -> Opcodes.INVOKESPECIAL;
    };
  }

  private static void convert(GeneratorAdapter code, Type from, Type to) {
    if (!isPrimitive(to)) {
      code.valueOf(from);
      code.checkCast(to);
    } else if (isPrimitive(from)) {
      code.cast(from, to);
    } else if (from.equals(Type.getType(Character.class))) { // widens, but is no Number
      code.unbox(Type.CHAR_TYPE);
      code.cast(Type.CHAR_TYPE, to);
    } else {
      code.unbox(to);
    }
  }

  private static Type[] concat(Type[] first, Type[] second) {
    return Stream.concat(Arrays.stream(first), Arrays.stream(second)).toArray(Type[]::new);
  }
}
