<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>example</groupId>
  <artifactId>reminders</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <pawl.version>7.0.0-SNAPSHOT</pawl.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-core</artifactId>
      <version>${pawl.version}</version>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-adapters-mvstore</artifactId>
      <version>${pawl.version}</version>
      <scope>runtime</scope>
    </dependency>
    <!-- Any backend for SLF4J works. With this one, logging.properties configures every log. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <version>2.0.20</version>
      <scope>runtime</scope>
    </dependency>
    <!-- Brings JUnit, jqwik and AssertJ. -->
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-simulation</artifactId>
      <version>${pawl.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>@jvm.options</argLine>
          <failIfNoTests>true</failIfNoTests>
        </configuration>
      </plugin>
      <!-- Packs the application and its dependencies into one jar. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <transformers>
                <!-- Merges the files through which Pawl finds its storage engines. -->
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
