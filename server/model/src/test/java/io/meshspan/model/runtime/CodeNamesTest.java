package io.meshspan.model.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CodeNamesTest {
  @ParameterizedTest
  @CsvSource({
    "com.example.Member.lambda$handle$0, Member.handle",
    "com.example.Member.lambda$handle$5f2c1a$1, Member.handle",
    "com.example.Member.$anonfun$handle$1$adapted, Member.handle",
    "com.example.Member.handle$lambda$0, Member.handle",
    "com.example.Member.handle$lambda-3$lambda-2, Member.handle",
    "com.example.Member$1.run, Member$1.run",
    "com.example.lambda.Member.lambda, Member.lambda"
  })
  void aLambdaHasTheNameOfItsEnclosingMethod(String function, String name) {
    assertThat(CodeNames.ofFunction(function)).isEqualTo(name);
  }
}
