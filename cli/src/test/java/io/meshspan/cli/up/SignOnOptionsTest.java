package io.meshspan.cli.up;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

final class SignOnOptionsTest {
  @Command
  static final class Up {
    @Mixin AccessOptions options;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --sso-read-group=dev                                        | one way to verify
          --sso-issuer=i --sso-proxy=10.0.0.7                         | one way to verify
          --sso-issuer=i --sso-keys=k                                 | specify all three
          --sso-issuer=i --sso-audience= --sso-keys=k                 | --sso-audience is empty
          --sso-issuer=i --sso-audience=a --sso-keys=missing          | there is no file missing
          --sso-issuer=i --sso-audience=a --sso-keys=pom.xml          | not a JWK Set
          --sso-issuer=i --sso-audience=a --sso-keys=http://login/k   | with https
          --sso-user-header=u --sso-read-group=*                      | specify both
          --sso-user-header=u: --sso-proxy=::1                        | only the header's name
          --sso-user-header=u --sso-proxy=0.0.0.0/0                   | not the address of a proxy
          --sso-user-header=u --sso-proxy=10.0.0.0/33                 | not the address of a proxy
          --sso-user-header=u --sso-proxy=nginx                       | not the address of a proxy
          --sso-user-header=u --sso-proxy=::1                         | nobody who signs in has a right
          --sso-user-header=u --sso-proxy=::1 --sso-read-group=dev    | need --sso-groups-header
          --sso-user-header=u --sso-proxy=::1 --sso-read-group=*      | add --send-token-file
          --base-path=tracing                                         | a path such as /tracing
          --base-path=/api/tracing                                    | routes of its own
          """)
  void aMistakeIsNamed(String arguments, String message) {
    Up up = CommandLine.populateCommand(new Up(), arguments.split(" "));

    assertThatThrownBy(up.options::access)
        .isInstanceOf(ParameterException.class)
        .hasMessageContaining(message);
  }
}
