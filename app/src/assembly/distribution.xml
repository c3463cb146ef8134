<?xml version="1.0" encoding="UTF-8"?>
<!-- The installation in target/pawl, which app/pawl runs. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>distribution</id>
  <formats>
    <format>dir</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <files>
    <file>
      <source>../LICENSE</source>
    </file>
    <file>
      <source>src/main/package/bin/pawl</source>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </file>
  </files>
  <fileSets>
    <fileSet>
      <directory>src/main/package/licenses</directory>
      <outputDirectory>licenses</outputDirectory>
    </fileSet>
  </fileSets>
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <excludes>
        <exclude>org.bouncycastle:*</exclude>
      </excludes>
    </dependencySet>
    <!-- The launcher adds these to the class path only for `pawl certs`. -->
    <dependencySet>
      <outputDirectory>lib/certs</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <includes>
        <include>org.bouncycastle:*</include>
      </includes>
    </dependencySet>
  </dependencySets>
</assembly>
