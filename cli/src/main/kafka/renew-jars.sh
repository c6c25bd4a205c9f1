#!/usr/bin/env bash
# Writes the list of jars that "meshspan demo kafka" downloads, for the kafka-demo.version of the root pom.
set -euo pipefail
cd "$(dirname "$0")/../../../.."
version=$(sed -n 's,.*<kafka-demo.version>\(.*\)</kafka-demo.version>.*,\1,p' pom.xml)
list=cli/src/main/resources/io/meshspan/cli/kafka/jars.txt
# For what the demo does not use: compression, OAuth, Log4j's appenders, and the command-line tools.
unused='zstd-jni|snappy-java|lz4-java|jose4j|log4j-core|snakeyaml|jackson-dataformat-|scala-reflect|jspecify'
unused+='|commons-(beanutils|collections|digester|logging)'

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat >"$work/pom.xml" <<POM
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.meshspan</groupId><artifactId>kafka-jars</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>$version</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
  </dependencies>
</project>
POM
./mvnw --quiet --batch-mode --strict-checksums --file "$work/pom.xml" \
  org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies \
  -DoutputDirectory="$work/jars" -Dmdep.useRepositoryLayout=true
{
  echo "# The jars of a Kafka broker: SHA-256, bytes, path in a Maven repository."
  echo "# To renew them, change kafka-demo.version in pom.xml and run cli/src/main/kafka/renew-jars.sh."
  cd "$work/jars"
  find -- * -name '*.jar' | grep -Ev "$unused" | LC_ALL=C sort | while read -r jar; do
    echo "$(shasum -a 256 "$jar" | cut -d ' ' -f 1) $(($(wc -c <"$jar"))) $jar"
  done
} >"$list"
