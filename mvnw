#!/bin/sh
# Runs Maven for this build. Uses, in this order: the Maven that an earlier run fetched, a Maven on the PATH
# that is new enough (3.8.6), or else fetches the one that .mvn/wrapper/maven-wrapper.properties names.
# Needs a JDK 17 or newer and nothing else: no curl, no unzip.
set -eu
here=$(CDPATH= cd -- "$(dirname -- "$0")" && pwd)

if [ -n "${JAVA_HOME:-}" ]; then java="$JAVA_HOME/bin/java"; else java=$(command -v java || true); fi
if [ -z "$java" ] || [ ! -x "$java" ]; then
  echo "mvnw: no JDK found: install a JDK 17 or newer, or set JAVA_HOME to one" >&2
  exit 1
fi
if [ ! -x "$(dirname -- "$java")/javac" ] && ! command -v javac >/dev/null 2>&1; then
  echo "mvnw: $java is a JRE without a compiler: install a JDK 17 or newer, or set JAVA_HOME to one" >&2
  exit 1
fi
# Java 8 calls itself 1.8; and where JAVA_TOOL_OPTIONS is set, the first line says so instead of the version.
major=$("$java" -version 2>&1 | sed -n 's/.* version "\(1\.\)\{0,1\}\([0-9]*\).*/\2/p' | head -n 1)
if [ "${major:-0}" -lt 17 ]; then
  echo "mvnw: $java is Java ${major:-unknown}: Meshspan builds with JDK 17 or newer; set JAVA_HOME to one" >&2
  exit 1
fi

# Modules are built in parallel, except with the tests that need the machine to themselves. The first -T wins.
case " $* " in
  *[P,\ ]integration[,\ ]* | *[P,\ ]soak[,\ ]*) ;;
  *) set -- "$@" -T1.5C ;;
esac

# Huge pages save the many short-lived JVMs their page faults. In this mode, Linux gives them only on request.
if grep -qs '\[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then
  export MAVEN_OPTS="-XX:+UseTransparentHugePages ${MAVEN_OPTS:-}"
  set -- "$@" -Dtest.pages=-XX:+UseTransparentHugePages
fi

home="${MAVEN_USER_HOME:-$HOME/.m2}/wrapper/dists/meshspan-maven-3.9.16"
if [ -x "$home/bin/mvn" ]; then
  exec "$home/bin/mvn" "$@"
fi
if command -v mvn >/dev/null 2>&1; then
  installed=$(mvn --version 2>/dev/null | sed -n 's/^[^A]*Apache Maven \([0-9]*\)\.\([0-9]*\)\.\([0-9]*\).*/\1 \2 \3/p' | head -1)
  set -- "$@" # keeps the arguments; the numbers go through a function
  new_enough() { [ "$1" -gt 3 ] || { [ "$1" -eq 3 ] && { [ "$2" -gt 8 ] || { [ "$2" -eq 8 ] && [ "$3" -ge 6 ]; }; }; }; }
  # shellcheck disable=SC2086
  if [ -n "$installed" ] && new_enough $installed; then
    exec mvn "$@"
  fi
fi
"$java" "$here/.mvn/wrapper/FetchMaven.java" "$here/.mvn/wrapper/maven-wrapper.properties" "$home"
exec "$home/bin/mvn" "$@"
