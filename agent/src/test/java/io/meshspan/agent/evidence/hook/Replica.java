package io.meshspan.agent.evidence.hook;

import io.meshspan.agent.evidence.profile.HookSpec;
import io.meshspan.agent.evidence.profile.Profiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** A class of a library, with its profile. */
final class Replica {
  static final String PROFILE =
      """
      agent:
        hooks:
          - class: io.meshspan.agent.evidence.hook.Replica
            span: raft.status
            after: [elect]
            when: group
            unless: [closed, commit=99]
            ids: {io.meshspan.agent.evidence.hook.Replica$Peer: "{host}/{number:hex}"}
            attributes:
              raft.term: term
              raft.role: {from: role, values: {LEADING: leader, FOLLOWING: follower}}
              raft.leader.id: {from: leader.host, absent: none}
              raft.voters: peers
              raft.commit.index: commit
              raft.group.id: group
              mesh.member.id: peers.0
      """;

  enum Role {
    LEADING,
    FOLLOWING,
    STOPPED
  }

  record Peer(String host, int number) {}

  long term = 3;
  Role role = Role.LEADING;
  Object group = "orders";
  Collection<Peer> peers = new ArrayList<>(List.of(new Peer("a", 1), new Peer("b", 255)));
  final AtomicReference<Peer> leader = new AtomicReference<>(new Peer("a", 1));
  final AtomicLong commit = new AtomicLong(9);
  final AtomicBoolean closed = new AtomicBoolean();

  void elect() {
    term++;
  }

  static List<HookSpec> hooks(String profile, Path folder, List<String> warnings)
      throws IOException {
    Path file = Files.writeString(folder.resolve("raft.yaml"), profile);
    return Profiles.hooksIn(file.toString(), warnings::add);
  }
}
