<component xmlns="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0">
  <fileSets>
    <fileSet><directory>target/contents</directory><outputDirectory/></fileSet>
  </fileSets>
  <files>
    <file><source>../../meshspan</source><outputDirectory>bin</outputDirectory><fileMode>0755</fileMode></file>
    <file><source>../../meshspan.cmd</source><outputDirectory>bin</outputDirectory><destName>meshspan.bat</destName><lineEnding>dos</lineEnding></file>
    <file><source>../../.mvn/wrapper/jdk.cmd</source><outputDirectory>lib</outputDirectory><destName>java.cmd</destName><lineEnding>dos</lineEnding></file>
    <file><source>../../meshspan.flags</source><outputDirectory>lib</outputDirectory></file>
    <file><source>../../cli/target/meshspan.jar</source><outputDirectory>lib</outputDirectory></file>
    <file><source>../../cli/target/bom.json</source><outputDirectory>lib</outputDirectory><destName>meshspan.cdx.json</destName></file>
    <file><source>../../agent/target/meshspan-agent.jar</source><outputDirectory>lib</outputDirectory></file>
    <file><source>../../agent/target/bom.json</source><outputDirectory>lib</outputDirectory><destName>meshspan-agent.cdx.json</destName></file>
    <file><source>target/completion</source><outputDirectory>completion</outputDirectory><destName>meshspan</destName></file>
    <file><source>src/main/README.md</source><outputDirectory/></file>
    <file><source>../../LICENSE</source><outputDirectory/></file>
  </files>
</component>
