package io.meshspan.agent.evidence.plain;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import net.bytebuddy.jar.asm.Type;

/**
 * The JDK's methods that a plain getter may use. They are really called. None of them copies data,
 * and a few hold a lock of the JDK for an instant.
 */
final class JdkMethods {
  private static final String ITERABLE =
      "ArrayList|ArrayDeque|HashSet|concurrent.(CopyOnWriteArrayList|ConcurrentLinked(Queue|Deque))";

  /** Matches the class that implements a method, and the method's name. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          String.join(
              "|",
              "java.lang.(Integer|Long|Double|Float|Short|Boolean)#(valueOf|\\w+Value)",
              "java.lang.Math#(min|max|abs|round|toIntExact)",
              "java.lang.(String#(equals|hashCode)|Enum#ordinal|ref.Reference#get)",
              "java.time.Duration#(toMillis|toSeconds|getSeconds)",
              "java.util.concurrent.TimeUnit#to(Nanos|Micros|Millis|Seconds|Minutes)",
              "java.util.concurrent.atomic.(Atomic[\\w$]+|(Long|Double)Adder)#(get|sum|\\w+Value)",
              "java.util.concurrent.Semaphore#availablePermits",
              "java.util.concurrent.ThreadPoolExecutor#get(\\w+Count|\\w*PoolSize|Queue)",
              "java.util.concurrent.(ScheduledThreadPoolExecutor#getQueue|[\\w$]+WorkQueue#size)",
              "java.util.(ArrayList|ArrayDeque|LinkedList|PriorityQueue|Hash(Map|Set)|TreeMap)#size",
              "java.util.concurrent.(ConcurrentHashMap|CopyOnWriteArrayList|\\w+Blocking\\w+)#size",
              "java.util.concurrent.ConcurrentHashMap(\\$CollectionView#size|#mappingCount)",
              "java.util.(ArrayList|HashMap|concurrent.ConcurrentHashMap)#get",
              "java.util.(" + ITERABLE + ")#iterator"));

  private static final Map<String, Optional<Method>> CACHE = new ConcurrentHashMap<>();

  private JdkMethods() {}

  static boolean isOfJdk(Class<?> type) {
    return type.getClassLoader() == null;
  }

  /** Empty unless this class of the JDK has the method, and it is harmless. */
  static Optional<Method> find(Class<?> type, Member called) {
    return CACHE.computeIfAbsent(type.getName() + called.signature, key -> search(type, called));
  }

  private static Optional<Method> search(Class<?> type, Member called) {
    Method method = publicMethod(type, called);
    if (method == null
        || !HARMLESS.matcher(method.getDeclaringClass().getName() + "#" + called.name).matches()) {
      return Optional.empty();
    }
    try {
      // The implementing class may be private, unlike the one that the caller names.
      boolean isPublic = Modifier.isPublic(method.getDeclaringClass().getModifiers());
      return Optional.ofNullable(isPublic ? method : publicMethod(called.owner(), called))
          .filter(found -> isOfJdk(found.getDeclaringClass()));
    } catch (ClassNotFoundException e) {
      return Optional.empty();
    }
  }

  /** Whether the call would run an override, directly as for {@code super.size()}, or in turn. */
  static boolean reachesApplication(Method method, Object receiver) throws NoSuchMethodException {
    if (receiver.getClass().getName().startsWith(ConcurrentHashMap.class.getName() + "$")) {
      // A view asks its map for the size, and only this one tells its map.
      return !(receiver instanceof ConcurrentHashMap.KeySetView<?, ?> keys)
          || isOverridden(keys.getMap(), "size");
    }
    boolean isAdder = receiver instanceof LongAdder || receiver instanceof DoubleAdder;
    return isOverridden(receiver, method.getName(), method.getParameterTypes())
        || (isAdder && isOverridden(receiver, "sum"));
  }

  static boolean isOverridden(Object receiver, String name, Class<?>... parameters)
      throws NoSuchMethodException {
    Class<?> type = receiver.getClass();
    return !isOfJdk(type) && !isOfJdk(type.getMethod(name, parameters).getDeclaringClass());
  }

  /** Null if the type has none. */
  static Method publicMethod(Class<?> type, Member called) {
    for (Method method : type.getMethods()) {
      if (method.getName().equals(called.name)
          && Type.getMethodDescriptor(method).equals(called.descriptor)) {
        return method;
      }
    }
    return null;
  }

  /** Whether an argument has no method that is the application's code, such as hashCode. */
  static boolean isValue(Object argument) {
    return argument == null
        || argument instanceof String
        || argument instanceof Enum<?>
        || (argument instanceof Number && isOfJdk(argument.getClass()));
  }
}
