package io.meshspan.spring.boot3;

import io.lettuce.core.RedisClient;
import io.lettuce.core.tracing.MicrometerTracing;
import io.meshspan.sdk.MeshspanSdk;
import io.micrometer.observation.ObservationRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.data.redis.ClientResourcesBuilderCustomizer;
import org.springframework.context.annotation.Bean;

/** Records Lettuce's commands, as Spring Boot 4 does. */
@AutoConfiguration(
    afterName = {
      "io.meshspan.spring.MeshspanAutoConfiguration",
      "org.springframework.boot.actuate.autoconfigure.observation.ObservationAutoConfiguration"
    },
    beforeName = "org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration")
@ConditionalOnClass({RedisClient.class, ClientResourcesBuilderCustomizer.class})
@ConditionalOnBean({MeshspanSdk.class, ObservationRegistry.class})
public class RedisTracingAutoConfiguration {
  @Bean
  static ClientResourcesBuilderCustomizer meshspanRedisTracing(ObservationRegistry observations) {
    return client -> client.tracing(new MicrometerTracing(observations, "Redis"));
  }
}
