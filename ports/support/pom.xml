<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.pawl</groupId>
    <artifactId>pawl</artifactId>
    <version>7.0.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>pawl-support</artifactId>

  <name>Pawl :: support</name>
  <description>File, cipher and concurrency helpers that the adapters and the application share.</description>

  <properties>
    <pawl.module>io.pawl.ports.support</pawl.module>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-ports</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <!-- Mutates this module, and runs only its own tests. -->
    <profile>
      <id>mutation</id>
      <activation>
        <property>
          <name>pawl.mutate</name>
          <value>support</value>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <configuration>
              <targetClasses>io.pawl.ports.support.*</targetClasses>
              <mutationThreshold>85</mutationThreshold>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
