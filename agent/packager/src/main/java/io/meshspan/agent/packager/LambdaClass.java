package io.meshspan.agent.packager;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The class of all lambdas that one host class has for one interface. Sharing it keeps the jar and
 * the metaspace small.
 */
final class LambdaClass {
  /** The field that says which lambda an instance is. */
  private static final String NUMBER = "number";

  private final ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
  private final List<Lambda> lambdas = new ArrayList<>();
  private final Set<Method> constructors = new HashSet<>();
  private final Set<String> fields = new HashSet<>();
  private final ClassNode host;
  private final Type self;
  private final Type face;
  private final Method implemented;
  private GeneratorAdapter initializer; // null until a lambda captures nothing

  private record Lambda(List<Type> captured, Method bridge) {}

  LambdaClass(String name, ClassNode host, InvokeDynamicInsnNode anySite) {
    this.host = host;
    self = Type.getObjectType(name);
    face = Type.getReturnType(anySite.desc);
    implemented = new Method(anySite.name, anySite.bsmArgs[0].toString());
    writer.visit(
        Opcodes.V17,
        Opcodes.ACC_FINAL | Opcodes.ACC_SYNTHETIC,
        name,
        null,
        "java/lang/Object",
        new String[] {face.getInternalName()});
    declare(0, NUMBER, Type.INT_TYPE);
  }

  String name() {
    return self.getInternalName();
  }

  /** Adds a lambda, and returns the instruction that creates it. */
  MethodInsnNode add(InvokeDynamicInsnNode site) {
    Type[] captured = LambdaBridge.erased(Type.getArgumentTypes(site.desc));
    Method factory = new Method("of" + lambdas.size(), face, captured);
    GeneratorAdapter code = method(Opcodes.ACC_STATIC, factory);
    if (captured.length > 0) {
      instantiate(code, captured);
    } else { // a constant, as with invokedynamic: some code must run on a full heap
      if (initializer == null) {
        initializer = method(Opcodes.ACC_STATIC, new Method("<clinit>", "()V"));
      }
      declare(Opcodes.ACC_STATIC, factory.getName(), face);
      instantiate(initializer, captured);
      initializer.putStatic(self, factory.getName(), face);
      code.getStatic(self, factory.getName(), face);
    }
    end(code);
    lambdas.add(new Lambda(List.of(captured), LambdaBridge.addTo(host, site)));
    return new MethodInsnNode(
        Opcodes.INVOKESTATIC, name(), factory.getName(), factory.getDescriptor());
  }

  /** Returns the class file. */
  byte[] finish() {
    if (initializer != null) {
      end(initializer);
    }
    GeneratorAdapter code = method(Opcodes.ACC_PUBLIC, implemented);
    Label[] cases = Stream.generate(Label::new).limit(lambdas.size()).toArray(Label[]::new);
    code.loadThis();
    code.getField(self, NUMBER, Type.INT_TYPE);
    code.visitTableSwitchInsn(0, cases.length - 1, cases[0], cases);
    for (int i = 0; i < cases.length; i++) {
      code.mark(cases[i]);
      run(code, lambdas.get(i));
    }
    code.endMethod();
    return writer.toByteArray();
  }

  private void run(GeneratorAdapter code, Lambda lambda) {
    for (int i = 0; i < lambda.captured.size(); i++) {
      code.loadThis();
      code.getField(self, field(i, lambda.captured.get(i)), lambda.captured.get(i));
    }
    code.loadArgs();
    boolean isInterface = (host.access & Opcodes.ACC_INTERFACE) != 0;
    code.visitMethodInsn(
        Opcodes.INVOKESTATIC,
        host.name,
        lambda.bridge.getName(),
        lambda.bridge.getDescriptor(),
        isInterface);
    code.returnValue();
  }

  private void instantiate(GeneratorAdapter code, Type[] captured) {
    code.newInstance(self);
    code.dup();
    code.loadArgs();
    code.push(lambdas.size());
    code.invokeConstructor(self, constructor(captured));
  }

  private Method constructor(Type[] captured) {
    Type[] parameters = Arrays.copyOf(captured, captured.length + 1);
    parameters[captured.length] = Type.INT_TYPE;
    Method constructor = new Method("<init>", Type.VOID_TYPE, parameters);
    if (constructors.add(constructor)) {
      GeneratorAdapter code = method(Opcodes.ACC_PRIVATE, constructor);
      code.loadThis();
      code.invokeConstructor(LambdaBridge.OBJECT, new Method("<init>", "()V"));
      for (int i = 0; i < parameters.length; i++) {
        code.loadThis();
        code.loadArg(i);
        code.putField(self, i < captured.length ? field(i, captured[i]) : NUMBER, parameters[i]);
      }
      end(code);
    }
    return constructor;
  }

  /** Lambdas share the field of a captured value if its position and type are equal. */
  private String field(int position, Type type) {
    String name = type.getDescriptor().substring(0, 1) + position;
    if (fields.add(name)) {
      declare(0, name, type);
    }
    return name;
  }

  private void declare(int access, String name, Type type) {
    writer.visitField(
        access | Opcodes.ACC_PRIVATE | Opcodes.ACC_FINAL, name, type.getDescriptor(), null, null);
  }

  private GeneratorAdapter method(int access, Method method) {
    return new GeneratorAdapter(access, method, null, null, writer);
  }

  private static void end(GeneratorAdapter code) {
    code.returnValue();
    code.endMethod();
  }
}
