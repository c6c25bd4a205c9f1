package io.meshspan.agent.evidence.hook;

import io.meshspan.api.catalog.NearestName;
import io.meshspan.api.core.TypedSpan;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Follows paths such as {@code view.members.0}. It runs no code of the application. */
final class FieldPaths {
  /** The JDK's collections whose iterators take no lock, and call no other collection. */
  private static final Pattern PLAIN =
      Pattern.compile(
          "java\\.util\\.(ArrayList|LinkedList|ArrayDeque|(Linked)?HashSet|TreeSet|Arrays\\$ArrayList"
              + "|ImmutableCollections\\$(List|Set).*|Collections\\$(Singleton|Empty)(List|Set)"
              + "|concurrent\\.(CopyOnWriteArray(List|Set)|ConcurrentSkipListSet"
              + "|ConcurrentHashMap\\$KeySetView))");

  /** Each has its collection in the field {@code c}. */
  private static final Pattern WRAPPER =
      Pattern.compile("java\\.util\\.Collections\\$(Unmodifiable|Synchronized).*");

  /** Kept by the class itself, so that its loader can be collected. */
  private static final ClassValue<Map<String, Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected Map<String, Field> computeValue(Class<?> type) {
          Map<String, Field> fields = new LinkedHashMap<>();
          for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
              if (!Modifier.isStatic(field.getModifiers())) {
                fields.putIfAbsent(field.getName(), field);
              }
            }
          }
          return fields;
        }
      };

  private final Consumer<Class<?>> opener;

  /** {@code opener} gives access to the package of a class in a named module. */
  FieldPaths(Consumer<Class<?>> opener) {
    this.opener = opener;
  }

  /** The value; null if a field on the way is null, or an index is past the end. */
  Object read(Object root, String path) {
    Object value = root;
    for (String step : path.split("\\.", -1)) {
      if (value == null) {
        break;
      } else if (isIndex(step)) {
        int index = Integer.parseInt(step);
        List<Object> items = items(value, index + 1);
        value = index < items.size() ? items.get(index) : null;
      } else {
        value = unwrap(get(value, step));
      }
    }
    return value;
  }

  static boolean isIndex(String step) {
    return !step.isEmpty() && step.length() <= 3 && step.chars().allMatch(Character::isDigit);
  }

  static boolean isList(Class<?> type) {
    return type.isArray() || Collection.class.isAssignableFrom(type);
  }

  /** The first items of an array or a collection. May throw if that changes meanwhile. */
  List<Object> items(Object list, int limit) {
    List<Object> items = new ArrayList<>();
    Class<?> type = list.getClass();
    if (type.isArray()) {
      for (int i = 0; i < Math.min(limit, Array.getLength(list)); i++) {
        items.add(unwrap(Array.get(list, i)));
      }
    } else if (PLAIN.matcher(type.getName()).matches()) {
      Iterator<?> each = ((Collection<?>) list).iterator();
      while (items.size() < limit && each.hasNext()) {
        items.add(unwrap(each.next()));
      }
    } else if (isList(type) && WRAPPER.matcher(type.getName()).matches()) {
      return items(get(list, "c"), limit);
    } else {
      throw new PathException(
          type.getName() + " is neither an array nor a list or set of the JDK that needs no lock");
    }
    return items;
  }

  List<Object> items(Object list) {
    return items(list, TypedSpan.MAX_LIST_SIZE);
  }

  private Object get(Object owner, String name) {
    Field field = field(owner.getClass(), name);
    try {
      if (!field.trySetAccessible()) {
        opener.accept(field.getDeclaringClass());
        var unused = field.trySetAccessible();
      }
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new PathException("the module of " + owner.getClass().getName() + " is not open");
    }
  }

  /** These methods are all final. */
  private static Object unwrap(Object value) {
    if (value instanceof AtomicReference<?> reference) {
      return reference.get();
    } else if (value instanceof Optional<?> optional) {
      return optional.orElse(null);
    } else if (value instanceof AtomicLong number) {
      return number.get();
    } else if (value instanceof AtomicInteger number) {
      return number.get();
    }
    return value instanceof AtomicBoolean flag ? (Object) flag.get() : value;
  }

  /** An instance field of a class or its superclasses. */
  static Field field(Class<?> type, String name) {
    Field field = FIELDS.get(type).get(name);
    if (field == null) {
      throw missing(type, "field", name, FIELDS.get(type).keySet());
    }
    return field;
  }

  static PathException missing(Class<?> type, String kind, String name, Collection<String> names) {
    return new PathException(
        (type.getName() + " has no " + kind + " " + name)
            + NearestName.to(name, names, Integer.MAX_VALUE)
                .map(nearest -> "; the nearest is " + nearest)
                .orElse(""));
  }
}
