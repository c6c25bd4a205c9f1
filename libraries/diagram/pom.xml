<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.meshspan</groupId>
    <artifactId>meshspan-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>meshspan-diagram</artifactId>
  <description>Message diagrams of spans, for failed tests and for the backend.</description>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The HTML file inlines the web UI's module and colors. -->
      <resource>
        <directory>../../server/ui/src/main/resources/io/meshspan/backend/page</directory>
        <includes><include>tokens.css</include><include>diagram/message-diagram.js</include></includes>
        <targetPath>io/meshspan/diagram</targetPath>
      </resource>
    </resources>
  </build>
</project>
