package io.meshspan.instrumentation.common.hooks;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads a property of a library's objects by reflection, so that one hook fits versions whose types
 * have moved. The property is a method without parameters or, if there is none, a field. It may be
 * private or inherited. Thread-safe.
 */
public final class Accessor {
  private static final Object[] NO_ARGUMENTS = {};

  private final String name;
  private final List<String> classNames;
  private volatile AccessibleObject member;

  private Accessor(String name, List<String> classNames) {
    this.name = name;
    this.classNames = classNames;
  }

  /**
   * A property of a class or interface.
   *
   * @param classNames the names that the type has in the supported versions
   */
  public static Accessor of(String name, String... classNames) {
    return new Accessor(name, List.of(classNames));
  }

  /** The accessors among the static fields of a class. */
  public static List<Accessor> declaredIn(Class<?> holder) {
    List<Accessor> all = new ArrayList<>();
    for (Field field : holder.getDeclaredFields()) {
      if (field.getType() == Accessor.class) {
        field.setAccessible(true);
        all.add((Accessor) read(field, null));
      }
    }
    return all;
  }

  /** The name of the method or field. */
  public String name() {
    return name;
  }

  /** A version fits if one of these types has the property. */
  public List<String> classNames() {
    return classNames;
  }

  /** Whether an object has the type of this property. */
  public boolean appliesTo(Object target) {
    return typeOf(target.getClass()) != null;
  }

  /**
   * Reads the property.
   *
   * @throws IllegalStateException if the object lacks it, or its method throws
   */
  public Object get(Object target) {
    AccessibleObject known = member;
    if (known == null) {
      known = find(target.getClass());
      known.setAccessible(true);
      member = known;
    }
    return read(known, target);
  }

  /** Reads a property of any integral type. */
  public long getLong(Object target) {
    return ((Number) get(target)).longValue();
  }

  public boolean getBoolean(Object target) {
    return (Boolean) get(target);
  }

  private static Object read(AccessibleObject member, Object target) {
    try {
      return member instanceof Method method
          ? method.invoke(target, NO_ARGUMENTS)
          : ((Field) member).get(target);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read " + member, e);
    }
  }

  private AccessibleObject find(Class<?> actual) {
    return supertypes(typeOf(actual))
        .flatMap(
            type ->
                Stream.<AccessibleObject>concat(
                    Stream.of(type.getDeclaredMethods())
                        .filter(
                            each -> each.getName().equals(name) && each.getParameterCount() == 0),
                    Stream.of(type.getDeclaredFields())
                        .filter(each -> each.getName().equals(name))))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(actual.getName() + " lacks " + this));
  }

  private Class<?> typeOf(Class<?> actual) {
    for (Class<?> type = actual; type != null; type = type.getSuperclass()) {
      if (classNames.contains(type.getName())) {
        return type;
      }
      for (Class<?> implemented : type.getInterfaces()) {
        Class<?> found = typeOf(implemented);
        if (found != null) {
          return found;
        }
      }
    }
    return null;
  }

  private static Stream<Class<?>> supertypes(Class<?> type) {
    return type == null
        ? Stream.empty()
        : Stream.concat(
            Stream.of(type),
            Stream.concat(Stream.of(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .flatMap(Accessor::supertypes));
  }

  @Override
  public String toString() {
    return classNames.get(0) + "." + name;
  }
}
