<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.pawl</groupId>
    <artifactId>pawl</artifactId>
    <version>1.1.0</version>
  </parent>

  <artifactId>pawl-app</artifactId>

  <name>Pawl :: app</name>
  <description>The node, its HTTP server, and the command-line interface.</description>

  <dependencies>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-adapters-mvstore</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-adapters-ratis</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-adapters-rocksdb</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-console</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-domain</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-features</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-kek</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-ports</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-replica</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pawl</groupId>
      <artifactId>pawl-support</artifactId>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-exposition-textformats</artifactId>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-instrumentation-jvm</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>jul-to-slf4j</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- These tests spend most of their time waiting for elections and shutdowns, so they run in parallel JVMs. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>${pawl.app.forks}</forkCount>
          <systemPropertyVariables>
            <!-- With two cores, the default would start a thread for every HTTP response. -->
            <java.util.concurrent.ForkJoinPool.common.parallelism>4</java.util.concurrent.ForkJoinPool.common.parallelism>
            <pawl.fork>0${surefire.forkNumber}</pawl.fork>
            <pawl.startup.cache>${pawl.startup.cache}</pawl.startup.cache>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <!-- Assembles the distribution in target/pawl, which the app/pawl script runs, and packs the release archive. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>release</id>
            <goals>
              <goal>run</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <target>
                <property name="pawl.home" value="${project.build.directory}/pawl"/>
                <property name="pawl.release" value="pawl-${project.version}"/>
                <property name="pawl.archive" value="${project.build.directory}/${pawl.release}.tar.gz"/>

                <!-- Start from nothing, so that old jars and class data archives are never shipped. -->
                <delete dir="${pawl.home}"/>
                <delete file="${pawl.archive}"/>
                <copy todir="${pawl.home}">
                  <fileset dir="${project.basedir}/.." includes="LICENSE"/>
                  <fileset dir="${project.basedir}/src/main/package"/>
                  <fileset dir="${project.basedir}/deploy" includes="monitoring/,systemd/"/>
                </copy>
                <java classpathref="maven.runtime.classpath" failonerror="true" fork="true" jvm="${java.home}/bin/java" sourcefile="${project.basedir}/src/build/java/release/Libraries.java">
                  <jvmarg line="-Duser.timezone=UTC -XX:TieredStopAtLevel=1"/>
                  <arg value="${pawl.home}"/>
                  <arg value="${settings.localRepository}"/>
                  <arg value="${project.version}"/>
                  <arg value="${project.build.directory}/${project.build.finalName}.jar:${toString:maven.runtime.classpath}"/>
                </java>

                <!-- Times, modes and owners must not depend on who builds the archive, or when. -->
                <touch datetime="${project.build.outputTimestamp}" pattern="yyyy-MM-dd'T'HH:mm:ssX">
                  <fileset dir="${pawl.home}"/>
                  <dirset dir="${pawl.home}"/>
                </touch>
                <chmod dir="${pawl.home}" includes="**" perm="u=rwX,go=rX" type="both"/>
                <chmod file="${pawl.home}/bin/pawl" perm="755"/>
                <tar compression="gzip" destfile="${pawl.archive}" longfile="fail">
                  <tarfileset dir="${project.build.directory}" fullpath="${pawl.release}" group="root" includes="pawl" username="root"/>
                  <tarfileset dir="${pawl.home}" excludes="bin/pawl" group="root" prefix="${pawl.release}" username="root"/>
                  <tarfileset dir="${pawl.home}" filemode="755" group="root" includes="bin/pawl" prefix="${pawl.release}" username="root"/>
                </tar>

                <copy file="${pawl.home}/${pawl.release}.cdx.json" overwrite="true" todir="${project.build.directory}"/>
                <checksum algorithm="SHA-256" fileext=".sha256" forceoverwrite="true" format="MD5SUM">
                  <fileset dir="${project.build.directory}" includes="${pawl.release}.tar.gz,${pawl.release}.cdx.json"/>
                </checksum>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- A build without test sources has no test jars, so it must not resolve these dependencies. -->
    <profile>
      <id>test-dependencies</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>com.networknt</groupId>
          <artifactId>json-schema-validator</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.tngtech.archunit</groupId>
          <artifactId>archunit-junit5</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.pawl</groupId>
          <artifactId>pawl-api</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.pawl</groupId>
          <artifactId>pawl-replica</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.pawl</groupId>
          <artifactId>pawl-server</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.pawl</groupId>
          <artifactId>pawl-features</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.pawl</groupId>
          <artifactId>pawl-domain</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.pawl</groupId>
          <artifactId>pawl-testkit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.swagger.parser.v3</groupId>
          <artifactId>swagger-parser-v3</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>

    <!-- A test that is tagged "exclusive" saturates the machine, so it runs after the others. -->
    <profile>
      <id>faults</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <configuration>
                  <excludedGroups>exclusive</excludedGroups>
                </configuration>
              </execution>
              <execution>
                <id>exclusive</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <forkCount>1</forkCount>
                  <groups>exclusive</groups>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Shares TestCluster with the browser tests. -->
    <profile>
      <id>browser</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>test-cluster</id>
                <goals>
                  <goal>test-jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Mutates the state packages of the server and the features, whose golden histories are in this module. -->
    <profile>
      <id>mutation</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <configuration>
              <crossModule>true</crossModule>
              <targetClasses>io.pawl.app.*.state.*</targetClasses>
              <targetTests>io.pawl.app.state.*,io.pawl.app.*.state.*</targetTests>
              <excludedTestClasses>*.StateMachineProperties</excludedTestClasses>
              <additionalClasspathElements>
                <element>${project.basedir}/server/target/test-classes</element>
                <element>${project.basedir}/features/target/test-classes</element>
              </additionalClasspathElements>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
