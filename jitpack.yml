# What JitPack runs in a clone: the libraries, without the command and the mesh.
jdk: [openjdk17]
install:
  - ./mvnw --batch-mode --no-transfer-progress install -Pquick -DskipTests -Dmaven.test.skip -pl conventions/maven-plugin,libraries/kotlin,libraries/bom,libraries/sdk,libraries/testing,systems/djl,systems/ratis,systems/web3j,systems/pekko,systems/java-spiffe,libraries/spring-boot-starter,libraries/spring-boot-starter/boot3,agent -am
