package io.meshspan.agent.attach;

import io.meshspan.agent.evidence.profile.Profile;
import io.meshspan.agent.evidence.profile.Profiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads profiles as the agent does, and prints their mistakes. */
final class ProfileCheck {
  private ProfileCheck() {}

  /** Returns whether all files are free of mistakes. */
  static boolean run(List<String> files) {
    boolean isValid = true;
    for (String file : files) {
      List<String> mistakes = new ArrayList<>();
      Optional<Profile> profile = Profiles.read(file, mistakes::add);
      if (mistakes.isEmpty()) {
        System.out.println(file + ": ok, " + summary(profile.orElseThrow()));
      } else {
        mistakes.forEach(System.err::println);
        isValid = false;
      }
    }
    return isValid;
  }

  private static String summary(Profile profile) {
    int counters = profile.counters().size();
    return (profile.service().isEmpty() ? "" : "service " + profile.service() + ", ")
        + counters
        + (counters == 1 ? " counter" : " counters");
  }
}
