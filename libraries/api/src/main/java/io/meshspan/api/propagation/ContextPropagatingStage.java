package io.meshspan.api.propagation;

import io.opentelemetry.context.Context;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A stage that runs its callbacks in a context. Implemented as a proxy, since the interface has
 * forty methods that only differ in the types of their parameters.
 */
final class ContextPropagatingStage implements InvocationHandler {
  private final CompletionStage<?> stage;
  private final Context context;

  private ContextPropagatingStage(CompletionStage<?> stage, Context context) {
    this.stage = stage;
    this.context = context;
  }

  @SuppressWarnings("unchecked") // the proxy returns the results of the stage of T
  static <T> CompletionStage<T> of(CompletionStage<T> stage, Context context) {
    Objects.requireNonNull(stage, "stage");
    return (CompletionStage<T>)
        Proxy.newProxyInstance(
            ContextPropagatingStage.class.getClassLoader(),
            new Class<?>[] {CompletionStage.class},
            new ContextPropagatingStage(stage, context));
  }

  @Override
  public Object invoke(Object self, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("equals") && arguments.length == 1) {
      return self == arguments[0];
    }
    Object[] wrapped = arguments == null ? null : arguments.clone();
    for (int i = 0; wrapped != null && i < wrapped.length; i++) {
      wrapped[i] = wrapped(wrapped[i]);
    }
    Object result;
    try {
      result = method.invoke(stage, wrapped);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
    return method.getReturnType() == CompletionStage.class
        ? of((CompletionStage<?>) result, context)
        : result;
  }

  private Object wrapped(Object argument) {
    if (argument instanceof Runnable task) {
      return context.wrap(task);
    } else if (argument instanceof Function<?, ?> function) {
      return context.wrapFunction(function);
    } else if (argument instanceof BiFunction<?, ?, ?> function) {
      return context.wrapFunction(function);
    } else if (argument instanceof Consumer<?> consumer) {
      return context.wrapConsumer(consumer);
    } else if (argument instanceof BiConsumer<?, ?> consumer) {
      return context.wrapConsumer(consumer);
    }
    return argument; // an executor or another stage
  }
}
