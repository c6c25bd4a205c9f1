<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>with-mesh</id>
  <formats><format>tar.gz</format><format>zip</format></formats>
  <componentDescriptors><componentDescriptor>src/main/assembly/contents.xml</componentDescriptor></componentDescriptors>
  <files>
    <file><source>../../demo/mesh/target/meshspan-mesh.jar</source><outputDirectory>lib</outputDirectory></file>
    <file><source>../../demo/mesh/target/bom.json</source><outputDirectory>lib</outputDirectory><destName>meshspan-mesh.cdx.json</destName></file>
  </files>
</assembly>
