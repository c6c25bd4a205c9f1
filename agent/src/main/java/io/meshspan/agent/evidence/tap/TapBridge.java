package io.meshspan.agent.evidence.tap;

import io.meshspan.agent.evidence.MethodTap;
import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * A generated class from which woven code gets its listeners. It is in {@code java.lang}, which
 * every class loader and module sees. It is not on the stack while an entry listener runs, and has
 * no privileged block, so it lends no permissions. It cannot be unloaded, but refers to nothing
 * after {@link #disconnect}.
 */
final class TapBridge {
  /** The static method that returns the listener of the tap with an index. */
  static final String LISTENER = "listener";

  /** The static method that boxes an int. It allocates nothing for an exit status. */
  static final String BOX = "box";

  /** The descriptor of these two methods. */
  static final String DESCRIPTOR = "(I)Ljava/lang/Object;";

  /**
   * The static method that passes a result to a listener, and suppresses what it throws. A handler
   * in the tapped method would lose the return value.
   */
  static final String ON_RETURN = "onReturn";

  static final String RETURN_DESCRIPTOR = "(JI)V";

  static final String CONSUMER = "java/util/function/BiConsumer";
  static final String ACCEPT_DESCRIPTOR = "(Ljava/lang/Object;Ljava/lang/Object;)V";

  private static final String PREFIX = "java.lang.MeshspanTaps";
  private static final String LONG_CONSUMER = "java/util/function/LongConsumer";
  private static final String FUNCTION = "java/util/function/IntFunction";

  private final Class<?> type;
  private final Field listeners;
  private final Field boxes;

  TapBridge(Instrumentation instrumentation, List<MethodTap> taps)
      throws ReflectiveOperationException {
    Module base = Object.class.getModule();
    // In both jars, this module belongs to a class loader that has only the agent's classes.
    Map<String, Set<Module>> opens = Map.of("java.lang", Set.of(TapBridge.class.getModule()));
    instrumentation.redefineModule(base, Set.of(), Map.of(), opens, Set.of(), Map.of());
    int number = 1;
    while (Class.forName(base, PREFIX + number) != null) { // of an earlier attach
      number++;
    }
    type =
        MethodHandles.privateLookupIn(Object.class, MethodHandles.lookup())
            .defineClass(classFile((PREFIX + number).replace('.', '/')));
    listeners = connect(LISTENER, new Listeners(taps));
    boxes = connect(BOX, new Boxes());
  }

  /** Each method delegates to the function in the private field with its name. */
  static byte[] classFile(String name) {
    ClassWriter writer = new ClassWriter(0);
    writer.visit(
        Opcodes.V17, Opcodes.ACC_PUBLIC | Opcodes.ACC_FINAL, name, null, "java/lang/Object", null);
    for (String member : List.of(LISTENER, BOX)) {
      String fieldType = "L" + FUNCTION + ";";
      writer.visitField(Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC, member, fieldType, null, null);
      MethodVisitor code =
          writer.visitMethod(
              Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, member, DESCRIPTOR, null, null);
      code.visitFieldInsn(Opcodes.GETSTATIC, name, member, fieldType);
      code.visitVarInsn(Opcodes.ILOAD, 0);
      code.visitMethodInsn(Opcodes.INVOKEINTERFACE, FUNCTION, "apply", DESCRIPTOR, true);
      code.visitInsn(Opcodes.ARETURN);
      code.visitMaxs(2, 1);
    }
    addOnReturn(writer, name);
    return writer.toByteArray();
  }

  private static void addOnReturn(ClassWriter writer, String owner) {
    MethodVisitor code =
        writer.visitMethod(
            Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, ON_RETURN, RETURN_DESCRIPTOR, null, null);
    Label start = new Label();
    Label handler = new Label();
    code.visitTryCatchBlock(start, handler, handler, null);
    code.visitLabel(start);
    code.visitVarInsn(Opcodes.ILOAD, 2);
    code.visitMethodInsn(Opcodes.INVOKESTATIC, owner, LISTENER, DESCRIPTOR, false);
    code.visitTypeInsn(Opcodes.CHECKCAST, LONG_CONSUMER);
    code.visitVarInsn(Opcodes.LLOAD, 0);
    code.visitMethodInsn(Opcodes.INVOKEINTERFACE, LONG_CONSUMER, "accept", "(J)V", true);
    code.visitInsn(Opcodes.RETURN);
    code.visitLabel(handler);
    code.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {"java/lang/Throwable"});
    code.visitInsn(Opcodes.RETURN);
    code.visitMaxs(3, 3);
  }

  String internalName() {
    return type.getName().replace('.', '/');
  }

  /** Resolves the classes that woven code uses. A class loader cannot do that on a full heap. */
  void linkFrom(ClassLoader loader) throws ClassNotFoundException {
    if (loader != null) {
      Class.forName(type.getName(), false, loader);
      Class.forName(BiConsumer.class.getName(), false, loader);
    }
  }

  void disconnect() throws ReflectiveOperationException {
    listeners.set(null, null);
    boxes.set(null, null);
  }

  private Field connect(String member, IntFunction<Object> function)
      throws ReflectiveOperationException {
    Field field = type.getDeclaredField(member);
    field.setAccessible(true);
    field.set(null, function);
    return field;
  }

  private static final class Listeners implements IntFunction<Object> {
    private final Object[] listeners;

    Listeners(List<MethodTap> taps) {
      listeners = new Object[2 * taps.size()];
      for (int i = 0; i < taps.size(); i++) {
        listeners[i] = taps.get(i).listener();
        listeners[taps.size() + i] = taps.get(i).onReturn();
      }
    }

    @Override
    public Object apply(int index) {
      return listeners[index];
    }
  }

  private static final class Boxes implements IntFunction<Object> {
    private final Integer[] statuses = new Integer[256];

    Boxes() {
      for (int i = 0; i < statuses.length; i++) {
        statuses[i] = i;
      }
    }

    @Override
    public Object apply(int value) {
      return value >= 0 && value < statuses.length ? statuses[value] : Integer.valueOf(value);
    }
  }
}
