package io.meshspan.spring;

import io.meshspan.api.Meshspan;
import io.meshspan.api.annotation.Traced;
import io.meshspan.api.annotation.TracedCall;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.function.SingletonSupplier;

/** Traces methods of beans with {@link Traced}, on the class or on an interface. */
@SuppressWarnings("serial") // never serialized, like Spring's own post-processors
final class TracedMethodPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor {
  private static final Log LOG = LogFactory.getLog(TracedMethodPostProcessor.class);

  /** Beans in a circular reference, which got their proxy before their initialization. */
  private final Set<String> tracedEarly = ConcurrentHashMap.newKeySet();

  TracedMethodPostProcessor(ObjectProvider<Meshspan> meshspan) {
    setProxyTargetClass(true);
    advisor =
        new DefaultPointcutAdvisor(
            new AnnotationMatchingPointcut(null, Traced.class, true), new Interceptor(meshspan));
  }

  @Override
  public Object getEarlyBeanReference(Object bean, String name) {
    tracedEarly.add(name);
    return super.postProcessAfterInitialization(bean, name);
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    return tracedEarly.remove(name) ? bean : super.postProcessAfterInitialization(bean, name);
  }

  /** Not asked for a bean that has a proxy already, such as one with transactions. */
  @Override
  protected boolean isEligible(Object bean, String name) {
    if (!super.isEligible(bean, name)) {
      return false;
    }
    Optional<String> obstacle = Subclassing.obstacle(bean.getClass());
    obstacle.ifPresent(
        reason ->
            LOG.warn(
                "@Traced has no effect on the bean '"
                    + name
                    + "', since a proxy cannot replace it: "
                    + reason
                    + ". Change the class, or create the span with the Meshspan bean."));
    return obstacle.isEmpty();
  }

  private static final class Interceptor implements MethodInterceptor {
    private final Supplier<Meshspan> meshspan;

    /** The annotated method of each called method. */
    private final Map<Method, Method> annotated = new ConcurrentHashMap<>();

    Interceptor(ObjectProvider<Meshspan> meshspan) {
      this.meshspan = SingletonSupplier.of(meshspan::getObject);
    }

    @Override
    public Object invoke(MethodInvocation invocation) throws Throwable {
      TracedCall call =
          meshspan
              .get()
              .begin(
                  annotated.computeIfAbsent(called(invocation), Interceptor::annotated),
                  invocation.getArguments());
      try {
        Object result = invocation.proceed();
        call.end(result, null);
        return result;
      } catch (Throwable e) {
        call.end(null, e);
        throw e;
      }
    }

    private static Method called(MethodInvocation invocation) {
      Object target = invocation.getThis();
      return target == null // an interface implemented by Spring
          ? invocation.getMethod()
          : AopUtils.getMostSpecificMethod(invocation.getMethod(), AopUtils.getTargetClass(target));
    }

    private static Method annotated(Method called) {
      return MergedAnnotations.from(called, SearchStrategy.TYPE_HIERARCHY)
                  .get(Traced.class)
                  .getSource()
              instanceof Method source
          ? source
          : called;
    }
  }
}
