package io.meshspan.spring;

import io.micrometer.observation.ObservationHandler.FirstMatchingCompositeObservationHandler;
import io.micrometer.observation.ObservationPredicate;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.SenderContext;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingSenderTracingObservationHandler;
import io.micrometer.tracing.propagation.Propagator;
import java.util.function.Supplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.BeansException;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.util.function.SingletonSupplier;

/**
 * Traces Kafka templates and record listeners whose observation the application has not configured.
 *
 * <p>Spring's switch {@code observation-enabled} does more than observe: it replaces the timers'
 * tags, and blocks the first send while an admin client asks for the cluster's ID. So the switch
 * stays off, and templates and containers get a registry that only creates spans.
 */
final class KafkaTracing implements BeanPostProcessor, SmartLifecycle {
  private static final Log LOG = LogFactory.getLog(KafkaTracing.class);

  private final BeanFactory beans;
  private final boolean tracesTemplates;
  private final boolean tracesListeners;
  private final Supplier<ObservationRegistry> registry;
  private volatile boolean isRunning;

  KafkaTracing(BeanFactory beans, Environment environment, boolean isTracing) {
    this.beans = beans;
    tracesTemplates =
        isTracing && !environment.containsProperty("spring.kafka.template.observation-enabled");
    tracesListeners =
        isTracing && !environment.containsProperty("spring.kafka.listener.observation-enabled");
    registry = SingletonSupplier.of(() -> tracingRegistry(beans));
  }

  private static ObservationRegistry tracingRegistry(BeanFactory beans) {
    Tracer tracer = beans.getBeanProvider(Tracer.class).getIfUnique();
    Propagator propagator = beans.getBeanProvider(Propagator.class).getIfUnique();
    if (tracer == null || propagator == null) {
      return ObservationRegistry.NOOP;
    }
    ObservationRegistry tracing = ObservationRegistry.create();
    tracing
        .observationConfig()
        .observationHandler(
            new FirstMatchingCompositeObservationHandler(
                new Sender(tracer, propagator),
                new PropagatingReceiverTracingObservationHandler<>(tracer, propagator),
                new DefaultTracingObservationHandler(tracer)));
    beans
        .getBeanProvider(ObservationPredicate.class)
        .forEach(tracing.observationConfig()::observationPredicate);
    return tracing;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof KafkaTemplate<?, ?> template && tracesTemplates) {
      guarded(name, () -> trace(template));
    } else if (bean instanceof AbstractMessageListenerContainer<?, ?> container) {
      trace(container);
    }
    return bean;
  }

  private void trace(KafkaTemplate<?, ?> template) {
    DirectFieldAccessor fields = new DirectFieldAccessor(template); // it has no public getters
    if (Boolean.FALSE.equals(fields.getPropertyValue("observationEnabled"))
        && fields.getPropertyValue("observationRegistry") instanceof ObservationRegistry own
        && own.isNoop()
        && template.getKafkaAdmin() == null) {
      template.setObservationRegistry(registry.get());
    }
  }

  private void trace(AbstractMessageListenerContainer<?, ?> container) {
    guarded(
        container.getListenerId(),
        () -> {
          ContainerProperties properties = container.getContainerProperties();
          if (tracesListeners
              && !properties.isObservationEnabled()
              && properties.getObservationRegistry().isNoop()
              && container.getKafkaAdmin() == null) {
            properties.setObservationRegistry(registry.get());
          }
        });
  }

  private static void guarded(String name, Runnable step) {
    try {
      step.run();
    } catch (BeansException | LinkageError e) {
      LOG.warn(
          "Kafka's '" + name + "' is not traced: " + e + ". Enable Spring's observation for it.");
    }
  }

  /** The containers of {@code @KafkaListener} are not beans. They start in a later phase. */
  @Override
  public void start() {
    for (KafkaListenerEndpointRegistry listeners :
        beans.getBeanProvider(KafkaListenerEndpointRegistry.class)) {
      for (Object each : listeners.getListenerContainers()) {
        if (each instanceof AbstractMessageListenerContainer<?, ?> container) {
          trace(container);
        }
      }
    }
    isRunning = true;
  }

  @Override
  public void stop() {
    isRunning = false;
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }

  /** Tolerates a record that is sent again, whose headers the producer has made read-only. */
  private static final class Sender
      extends PropagatingSenderTracingObservationHandler<SenderContext<Object>> {
    private final Propagator propagator;

    Sender(Tracer tracer, Propagator propagator) {
      super(tracer, propagator);
      this.propagator = propagator;
    }

    @Override
    public void onStart(SenderContext<Object> context) {
      Span span = createSenderSpan(context);
      getTracingContext(context).setSpan(span);
      try {
        propagator.inject(span.context(), context.getCarrier(), context.getSetter()::set);
      } catch (IllegalStateException e) {
        LOG.debug("A record that is sent again keeps the trace of its first attempt", e);
      }
    }
  }
}
