package io.meshspan.agent.evidence.plain;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import net.bytebuddy.jar.asm.Type;

/** A class, field or method that an instruction refers to. Resolving it initializes no class. */
final class Member {
  final String name;
  final String descriptor;
  final String signature;

  /** Of a method. */
  final Type[] parameters;

  private final Class<?> user;
  private final String ownerName;
  private volatile Class<?> owner;
  private volatile Field field;

  Member(Class<?> user, String ownerName, String name, String descriptor) {
    this.user = user;
    this.ownerName = ownerName.replace('/', '.');
    this.name = name;
    this.descriptor = descriptor;
    signature = name + descriptor;
    parameters = descriptor.startsWith("(") ? Type.getArgumentTypes(descriptor) : new Type[0];
  }

  static Member of(Method method) {
    Class<?> type = method.getDeclaringClass();
    Member member = new Member(type, "", method.getName(), Type.getMethodDescriptor(method));
    member.owner = type;
    return member;
  }

  Class<?> owner() throws ClassNotFoundException {
    if (owner == null) {
      owner = Class.forName(ownerName, false, user.getClassLoader());
    }
    return owner;
  }

  /** Takes null for a static field. */
  Object read(Object target) throws ReflectiveOperationException {
    if (field == null) {
      Field found = findField(owner(), name);
      if (found == null || !found.trySetAccessible()) {
        throw new NotPlainException();
      } else if (target == null && !JdkInternals.isInitialized(found.getDeclaringClass())) {
        throw new IllegalStateException("reading the field would run its class's initializer");
      }
      field = found;
    }
    return field.get(target);
  }

  /** Searches the class and its superclasses. Returns null if none has the field. */
  static Field findField(Class<?> type, String name) {
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      for (Field field : each.getDeclaredFields()) {
        if (field.getName().equals(name)) {
          return field;
        }
      }
    }
    return null;
  }
}
