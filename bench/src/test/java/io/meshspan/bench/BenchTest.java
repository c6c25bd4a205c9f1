package io.meshspan.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BenchTest {
  @ParameterizedTest
  @CsvSource({
    "spans --json, --json",
    "agent x, 'is not an int'",
    "backend --rate x, 'is not an int'",
    "backend --for 5, '\"5\" is not a time'",
    "backend --durability never, 'expected one of [SYNC, INTERVAL, BOTH]'",
    "backend --peers nowhere/at/all, 'no executable jaeger in'",
    "backend --baseline nowhere, 'nowhere is not executable'",
    "backend --traffic services, 'needs --protocol http'",
    "scale --only everything, 'expected one of [TRACE, SERVICES, CONTRACTS, STORE]'",
    "sizing --fill 25h, '--fill: must be from 15m to 24h'",
    "spans --skip (, --skip",
    "evidence --for 1s, '--for: must be 20s or more'",
    "disk, FILE",
    "disk nowhere.jsonl, 'nowhere.jsonl is not a file'",
    "store --spans 5;6, 'is not a long'",
    "kafka --rate 500, 'above the light load of 1000'",
    "kafka --partitions 2, '--partitions: must be 4 or more'",
    "kafka --baseline nowhere.jar, 'nowhere.jar is not a file'",
    "kafka --rounds 0, '--rounds: must be 1 or more'",
    "faults kafka --only cut --healthy 1h, 'either --healthy or'",
    "cassandra --rate 9, '--rate: must be 10 or more'",
    "faults, 'specify cassandra, kafka, kafka-clients or zookeeper'",
    "faults kafka-clients --kafka 3.9, '--kafka: must be 3.9.2 or'",
    "faults kafka-clients --healthy 5, '\"5\" is not a time'",
    "faults --seed 2 kafka-clients, 'before all options'",
    "faults cassandra --only fire, '--only'",
    "faults cassandra --only cut --healthy 1h, 'either --healthy or --only'",
    "faults zookeeper --only fire, 'some of [kill-leader,'",
    "faults kafka --rounds 2 --healthy 1h, 'either --healthy or --rounds'",
    "faults kafka-clients --only fire, 'some of [stuck-partition,'",
    "unhooked healthy 0, 'MINUTES: must be 1 or more'",
    "reports pears, 'is unknown; choose from'",
    "reports kafka --wait-seconds 0, 'must be 1 or more'",
    "watch, 'Missing required subcommand'",
    "watch faults 2.8, 'must be one of [2.8.2,'",
    "watch faults 4.4.0 --burrow nowhere, 'nowhere is not executable'",
    "watch faults 4.4.0 --only quota, 'some of [stuck-partition,'",
    "watch cost 5, 'Unmatched argument'",
    "score true, DIR",
    "pears, pears"
  })
  void reportsInvalidArguments(String arguments, String message) {
    StringWriter errors = new StringWriter();

    int exitCode =
        Bench.command().setErr(new PrintWriter(errors)).execute(arguments.split(" ", -1));

    assertThat(exitCode).isEqualTo(2);
    assertThat(errors.toString()).contains(message);
  }
}
