package io.meshspan.cli.watch;

import io.meshspan.cli.common.VersionProvider;
import picocli.CommandLine.Command;

/** {@code meshspan watch}: has a subcommand for each system. */
@Command(
    name = "watch",
    header = "Watches your Kafka cluster, with nothing installed on a broker.",
    mixinStandardHelpOptions = true,
    versionProvider = VersionProvider.class,
    subcommands = WatchKafkaCommand.class,
    footerHeading = "%nExamples:%n",
    footer = "  meshspan watch kafka --bootstrap-server broker:9092")
public final class WatchCommand {
  WatchCommand() {}
}
