package io.meshspan.agent.packager;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Writes a record's implicit {@code equals}, {@code hashCode} and {@code toString}, with the same
 * results as the JDK's.
 */
final class RecordMethods {
  private static final Type OBJECTS = Type.getType(Objects.class);
  private static final Type STRING = Type.getType(String.class);

  /** By {@link Type#getSort()}. */
  private static final List<Class<?>> WRAPPERS =
      List.of(
          Void.class,
          Boolean.class,
          Character.class,
          Byte.class,
          Short.class,
          Integer.class,
          Float.class,
          Long.class,
          Double.class);

  private final Type self;
  private final GeneratorAdapter code;
  private final Map<String, Type> components = new LinkedHashMap<>();

  private RecordMethods(ClassNode host, MethodNode method, InvokeDynamicInsnNode site) {
    self = Type.getObjectType(host.name);
    code = new GeneratorAdapter(method, method.access, method.name, method.desc);
    for (Object argument : site.bsmArgs) {
      if (argument instanceof Handle getter) {
        components.put(getter.getName(), Type.getType(getter.getDesc()));
      }
    }
  }

  /** Replaces the body of the method that consists of this call site. */
  static void rewrite(ClassNode host, MethodNode method, InvokeDynamicInsnNode site) {
    method.instructions.clear();
    method.localVariables = null;
    RecordMethods methods = new RecordMethods(host, method, site);
    switch (site.name) {
      case "equals" -> methods.writeEquals();
      case "hashCode" -> methods.writeHashCode();
      default -> methods.writeToString(host.name.replaceFirst(".*[/$]\\d*", ""));
    }
    methods.code.returnValue();
  }

  private void writeEquals() {
    Label differs = new Label();
    code.loadArg(0);
    code.instanceOf(self);
    code.ifZCmp(GeneratorAdapter.EQ, differs);
    components.forEach(
        (name, type) -> {
          load(name);
          code.loadArg(0);
          code.checkCast(self);
          code.getField(self, name, type);
          if (LambdaBridge.isPrimitive(type)) {
            callWrapper("compare", type, type);
            code.ifZCmp(GeneratorAdapter.NE, differs);
          } else {
            code.invokeStatic(OBJECTS, Method.getMethod("boolean equals(Object, Object)"));
            code.ifZCmp(GeneratorAdapter.EQ, differs);
          }
        });
    code.push(true);
    code.returnValue();
    code.mark(differs);
    code.getDelegate()
        .visitFrame(Opcodes.F_SAME, 0, null, 0, null); // the adapter takes only expanded frames
    code.push(false);
  }

  private void writeHashCode() {
    code.push(0);
    components.forEach(
        (name, type) -> {
          code.push(31);
          code.visitInsn(Opcodes.IMUL);
          load(name);
          if (LambdaBridge.isPrimitive(type)) {
            callWrapper("hashCode", type);
          } else {
            code.invokeStatic(OBJECTS, Method.getMethod("int hashCode(Object)"));
          }
          code.visitInsn(Opcodes.IADD);
        });
  }

  private void writeToString(String simpleName) {
    Method concat = Method.getMethod("String concat(String)");
    code.push(simpleName + "[");
    String separator = "";
    for (String name : components.keySet()) {
      code.push(separator + name + "=");
      code.invokeVirtual(STRING, concat);
      load(name);
      code.valueOf(components.get(name));
      code.invokeStatic(STRING, Method.getMethod("String valueOf(Object)"));
      code.invokeVirtual(STRING, concat);
      separator = ", ";
    }
    code.push("]");
    code.invokeVirtual(STRING, concat);
  }

  private void load(String component) {
    code.loadThis();
    code.getField(self, component, components.get(component));
  }

  private void callWrapper(String name, Type... primitives) {
    code.invokeStatic(
        Type.getType(WRAPPERS.get(primitives[0].getSort())),
        new Method(name, Type.INT_TYPE, primitives));
  }
}
