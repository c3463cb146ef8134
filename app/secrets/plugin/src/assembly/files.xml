<?xml version="1.0" encoding="UTF-8"?>
<!-- What the secret store adds to the installation, besides its jars. Paths are relative to app. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>secrets</id>
  <formats>
    <format>dir</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet>
      <directory>secrets/plugin/src/main/package</directory>
      <outputDirectory/>
    </fileSet>
    <fileSet>
      <directory>secrets/deploy</directory>
      <outputDirectory/>
      <includes>
        <include>monitoring/</include>
        <include>systemd/</include>
      </includes>
    </fileSet>
  </fileSets>
</assembly>
