package io.meshspan.examples;

import com.typesafe.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.cluster.ddata.DurableStore;
import org.apache.pekko.cluster.ddata.DurableStore.DurableDataEnvelope;
import org.apache.pekko.cluster.ddata.Flag;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import scala.collection.immutable.Map;

/**
 * A durable store for Distributed Data. It writes the same bytes as Pekko's LMDB store, but one
 * file for each key, so that a test can compare them.
 */
public final class FileStore extends AbstractActor {
  private final Serialization serialization = SerializationExtension.get(getContext().getSystem());
  private final Path directory;

  public FileStore(Config durable) throws IOException {
    directory = Files.createDirectories(Path.of(durable.getString("directory")));
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(DurableStore.LoadAll$.class, any -> loadAll())
        .match(DurableStore.Store.class, this::store)
        .build();
  }

  private void loadAll() throws IOException {
    DurableDataEnvelope any = new DurableDataEnvelope(Flag.create());
    Serializer serializer = serialization.findSerializerFor(any);
    String manifest = Serializers.manifestFor(serializer, any);
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        Object entry =
            serialization
                .deserialize(Files.readAllBytes(file), serializer.identifier(), manifest)
                .get();
        String key = file.getFileName().toString();
        getSender()
            .tell(
                new DurableStore.LoadData(new Map.Map1<>(key, (DurableDataEnvelope) entry)),
                getSelf());
      }
    }
    getSender().tell(DurableStore.LoadAllCompleted$.MODULE$, getSelf());
  }

  private void store(DurableStore.Store command) throws IOException {
    Files.write(directory.resolve(command.key()), serialization.serialize(command.data()).get());
    if (command.reply().isDefined()) {
      command.reply().get().replyTo().tell(command.reply().get().successMsg(), getSelf());
    }
  }
}
