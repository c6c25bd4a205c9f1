package io.meshspan.agent.evidence.hook;

import io.meshspan.agent.evidence.profile.HookSpec;
import io.meshspan.agent.evidence.profile.HookSpec.Attribute;
import io.meshspan.agent.evidence.profile.HookSpec.Condition;
import io.meshspan.agent.evidence.profile.HookSpec.Text;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Tries a hook on the declared types of a library's classes, without running any of them.
 *
 * @param notes takes a line for each path whose rest only an object can show
 */
public record HookCheck(
    HookSpec spec, ClassLoader library, Consumer<String> mistakes, Consumer<String> notes) {
  private static final Map<Type, Class<?>> ATOMICS =
      Map.of(
          AtomicLong.class, Long.class,
          AtomicInteger.class, Integer.class,
          AtomicBoolean.class, Boolean.class);

  public void run() {
    check(spec.className(), () -> checkMembers(load(spec.className().value())));
    spec.ids().forEach((name, template) -> check(template, () -> checkId(load(name), template)));
  }

  private void checkMembers(Class<?> type) {
    // A missing dependency fails here, and so is one mistake.
    var unusedMethods = type.getDeclaredMethods();
    var unusedFields = type.getDeclaredFields();
    spec.methods().forEach(method -> check(method, () -> checkMethod(type, method.value())));
    for (Condition each : Stream.concat(spec.when().stream(), spec.unless().stream()).toList()) {
      List<String> values = each.value().stream().toList();
      check(each.path(), () -> follow(type, each.path(), end -> checkConstants(values, end)));
    }
    for (Attribute each : spec.attributes()) {
      check(each.path(), () -> follow(type, each.path(), end -> checkValue(each, end)));
    }
  }

  private static void checkMethod(Class<?> type, String name) {
    List<String> names =
        Stream.of(type.getDeclaredMethods())
            .filter(each -> (each.getModifiers() & (Modifier.STATIC | Modifier.ABSTRACT)) == 0)
            .map(Method::getName)
            .sorted()
            .toList();
    if (!names.contains(name)) {
      throw FieldPaths.missing(type, "instance method", name, names);
    }
  }

  private static void checkValue(Attribute attribute, Class<?> type) {
    FieldSampler.requireFit(attribute.description(), type);
    checkConstants(attribute.values().keySet(), type);
  }

  private static void checkConstants(Collection<String> names, Class<?> type) {
    List<String> constants =
        Stream.of(type.getFields()).filter(Field::isEnumConstant).map(Field::getName).toList();
    for (String name : names) {
      if (type.isEnum() && !constants.contains(name)) {
        throw FieldPaths.missing(type, "constant", name, constants);
      }
    }
  }

  private void checkId(Class<?> type, Text template) {
    if (type.isInterface()) {
      throw new PathException(type.getName() + " is an interface; name the class with the fields");
    }
    for (var part : HookSpec.PLACEHOLDER.matcher(template.value()).results().toList()) {
      Text path = new Text(part.group(1), template.line());
      follow(type, path, end -> FieldSampler.requirePart(part, end));
    }
  }

  /** Passes on the class at the path's end, with a primitive type as its wrapper. */
  private void follow(Class<?> root, Text path, Consumer<Class<?>> end) {
    Type type = root;
    for (String step : path.value().split("\\.", -1)) {
      Class<?> owner = raw(type);
      try {
        type =
            unwrap(
                FieldPaths.isIndex(step)
                    ? itemOf(type)
                    : FieldPaths.field(owner, step).getGenericType());
      } catch (PathException e) {
        boolean isAbstract = Modifier.isAbstract(owner.getModifiers()) && !owner.isPrimitive();
        if (FieldPaths.isList(owner) || !(isAbstract || owner == Object.class)) {
          throw e;
        }
        String rest = step + " is not checked, since it depends on the subtype of ";
        notes.accept(spec.locate(path, rest + owner.getName() + "."));
        return;
      }
    }
    if (raw(type) != Object.class) {
      end.accept(MethodType.methodType(raw(type)).wrap().returnType());
    }
  }

  private static Type itemOf(Type list) {
    if (!FieldPaths.isList(raw(list))) {
      throw new PathException(
          raw(list).getName() + " is no array, list or set, so it has no index");
    }
    return raw(list).isArray() ? raw(list).getComponentType() : argumentOf(list);
  }

  private static Type unwrap(Type type) {
    return raw(type) == AtomicReference.class || raw(type) == Optional.class
        ? argumentOf(type)
        : ATOMICS.containsKey(type) ? ATOMICS.get(type) : type;
  }

  private static Type argumentOf(Type type) {
    return type instanceof ParameterizedType it ? it.getActualTypeArguments()[0] : Object.class;
  }

  private static Class<?> raw(Type type) {
    Type erased = type instanceof ParameterizedType it ? it.getRawType() : type;
    return erased instanceof Class<?> known ? known : Object.class;
  }

  private Class<?> load(String name) {
    try {
      return Class.forName(name, false, library);
    } catch (ClassNotFoundException e) {
      throw new PathException("the class path has no class " + name);
    }
  }

  private void check(Text text, Runnable check) {
    try {
      check.run();
    } catch (PathException e) {
      mistakes.accept(spec.locate(text, e.getMessage() + "."));
    } catch (UnsupportedClassVersionError e) {
      mistakes.accept(spec.locate(text, "the classes need a newer Java; run the check with one."));
    } catch (LinkageError | TypeNotPresentException e) {
      mistakes.accept(spec.locate(text, e + ". Add the library's dependencies to the class path."));
    }
  }
}
