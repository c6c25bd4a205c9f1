package io.meshspan.agent.evidence.hook;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.evidence.profile.HookSpec;
import io.meshspan.agent.evidence.profile.Profiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HookCheckTest {
  private final List<String> mistakes = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  @TempDir private Path folder;

  private List<HookSpec> check(String profile) throws IOException {
    List<HookSpec> hooks = Replica.hooks(profile, folder, mistakes);
    for (HookSpec hook : hooks) {
      new HookCheck(hook, Replica.class.getClassLoader(), mistakes::add, notes::add).run();
    }
    return hooks;
  }

  @Test
  void aProfileThatFitsHasNoMistake() throws IOException {
    assertThat(check(Replica.PROFILE)).hasSize(1);
    assertThat(mistakes).isEmpty();
    assertThat(notes).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          raft.status | raft.commit | 4 | it must be one of raft.status, mesh.view
          after: [elect] | '' | 3 | after is missing; it must be a list of methods
          when: group | around: elect | 5 | left out beside around
          commit=99 | commit() | 7 | it must be PATH or PATH=VALUE
          commit=99 | role=STOPED | 7 | has no constant STOPED; the nearest is STOPPED
          peers.0 | peers[0] | 16 | it must be a path of fields and indexes
          :hex | :x | 8 | it must be a text with paths in braces
          raft.term: term | '' | 11 | raft.term is missing
          LEADING: leader | LEADING: boss | 11 | it must be one of leader, follower, candidate
          ', values: {LEADING: leader, FOLLOWING: follower}' | '' | 11 | values is missing
          absent: none | values: {a: b} | 12 | raft.leader.id is no enumeration
          raft.group.id | password | 15 | the key "password" is ignored. Allowed: raft.term
          io.meshspan.agent.evidence.hook.Replica | java.util.ArrayList | 3 | a class outside the JDK
          hook.Replica | hook.Replika | 3 | the class path has no class
          elect | select | 5 | has no instance method select; the nearest is elect
          closed | close | 7 | has no field close; the nearest is closed
          {host} | {name} | 8 | Replica$Peer has no field name
          {host} | {host:hex} | 8 | {host:hex} needs a number
          term: term | term: role | 10 | raft.term needs a number
          term: term | term: term.0 | 10 | long is no array, list or set
          LEADING | LEADER | 11 | has no constant LEADER; the nearest is LEADING
          leader.host | leader.hots | 12 | Replica$Peer has no field hots; the nearest is host
          voters: peers | voters: leader | 13 | raft.voters needs an array, a list or a set
          peers.0 | peers | 16 | mesh.member.id needs a single value
          peers.0 | peers.0.port | 16 | Replica$Peer has no field port
          """)
  void aMistakeIsOneMessageWithItsLine(String right, String wrong, int line, String message)
      throws IOException {
    int at = Replica.PROFILE.indexOf(right);
    check(
        Replica.PROFILE.substring(0, at) + wrong + Replica.PROFILE.substring(at + right.length()));

    assertThat(mistakes).singleElement().asString().contains("raft.yaml:" + line + ": ", message);
  }

  @Test
  void aFieldOfAnUnknownSubtypeIsANote() throws IOException {
    check(Replica.PROFILE.replace("id: group", "id: group.name"));

    assertThat(mistakes).isEmpty();
    assertThat(notes).singleElement().asString().contains(":15: name is not checked");
  }

  @Test
  void theBuildListsTheMethodsOfEachBuiltInHook() {
    assertThat(Profiles.load("", mistakes::add).stream().flatMap(each -> each.hooks().stream()))
        .map(
            hook ->
                String.join(
                    " ",
                    hook.className().value(),
                    hook.span().name(),
                    hook.isTimed() ? "around" : "after",
                    String.join(" ", hook.methods().stream().map(HookSpec.Text::value).toList())))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(Profiles.hookedMethods());
  }
}
