<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.pawl</groupId>
    <artifactId>pawl</artifactId>
    <version>7.0.0-SNAPSHOT</version>
  </parent>

  <artifactId>pawl-ports</artifactId>

  <name>Pawl :: ports</name>
  <description>The interfaces between the application and its adapters.</description>

  <properties>
    <pawl.module>io.pawl.ports</pawl.module>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-domain</artifactId>
    </dependency>
  </dependencies>
</project>
