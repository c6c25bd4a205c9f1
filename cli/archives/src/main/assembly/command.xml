<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>command</id>
  <formats><format>tar.gz</format><format>zip</format></formats>
  <componentDescriptors><componentDescriptor>src/main/assembly/contents.xml</componentDescriptor></componentDescriptors>
</assembly>
