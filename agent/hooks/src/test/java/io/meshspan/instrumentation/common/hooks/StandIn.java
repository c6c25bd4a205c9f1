package io.meshspan.instrumentation.common.hooks;

import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** An object that has the name and the properties of a library's class. See {@link StandIns}. */
public interface StandIn {
  /** The properties by name. */
  Map<String, Object> properties();

  /** Sets a property. A {@link Supplier} is called at each read. */
  default StandIn with(Accessor property, Object value) {
    properties().put(property.name(), value);
    return this;
  }

  /** Called by the generated methods. */
  default Object read(String name) {
    Object value = Objects.requireNonNull(properties().get(name), () -> name + " is not set");
    return value instanceof Supplier<?> supplier ? supplier.get() : value;
  }
}
