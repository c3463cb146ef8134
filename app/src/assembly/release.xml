<?xml version="1.0" encoding="UTF-8"?>
<!-- The release archive. Modes are explicit, so that they do not depend on the umask. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>release</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <files>
    <file>
      <source>target/pawl/bin/pawl</source>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>target/rocksdb.zip</source>
      <outputDirectory>lib</outputDirectory>
      <destName>rocksdbjni-${rocksdbjni.version}.jar</destName>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>target/pawl-${project.version}.cdx.json</source>
      <fileMode>0644</fileMode>
    </file>
  </files>
  <fileSets>
    <fileSet>
      <directory>target/pawl</directory>
      <outputDirectory/>
      <excludes>
        <exclude>bin/pawl</exclude>
        <exclude>lib/rocksdbjni-*</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
