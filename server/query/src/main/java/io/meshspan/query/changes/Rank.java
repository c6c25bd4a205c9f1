package io.meshspan.query.changes;

/** How close a change is to the origin of a problem, from far to near. */
enum Rank {
  /** Healthy systems have it often, such as a rare message or a link that comes up. */
  MINOR,
  /** A weak sign, such as a warning or more traffic. */
  SIGN,
  /** Work fails, slows down or stops. */
  HARM,
  /** It can cause such harm, such as a lost link or a blocked thread. */
  CAUSE,
  /** A process has crashed, paused, or run out of a resource. */
  ORIGIN,
  /** Somebody has changed the system: a release, a setting, a restart. That alone is no problem. */
  PLANNED;

  /** How much it matters to a reader. */
  @SuppressWarnings("EnumOrdinal") // the constants are in that order
  int importance() {
    return (this == PLANNED ? SIGN : this).ordinal();
  }
}
