<?xml version="1.0" encoding="UTF-8"?>
<!-- RocksDB's jar without the native libraries for Windows and rare CPUs. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>rocksdb</id>
  <formats>
    <format>zip</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <dependencySets>
    <dependencySet>
      <includes>
        <include>org.rocksdb:rocksdbjni</include>
      </includes>
      <unpack>true</unpack>
      <unpackOptions>
        <excludes>
          <exclude>*.dll</exclude>
          <exclude>*linux32*</exclude>
          <exclude>*ppc64le*</exclude>
          <exclude>*riscv64*</exclude>
          <exclude>*s390x*</exclude>
        </excludes>
      </unpackOptions>
    </dependencySet>
  </dependencySets>
</assembly>
