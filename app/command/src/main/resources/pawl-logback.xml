<?xml version="1.0" encoding="UTF-8"?>
<!-- The log of the demo, and of other commands if PAWL_LOG sets a level for Pawl and its libraries. -->
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <!-- Messages quote names that peers choose, which must not control the terminal. -->
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z', UTC} %-5level %logger{0} %replace(%msg %ex{1}){'[\p{Cc}\p{Cf}]+', ' '}%nopex%n</pattern>
    </encoder>
  </appender>

  <!-- Ratis logs routine events as warnings and errors. Pawl reports those that matter itself. -->
  <logger name="org.apache.ratis" level="${PAWL_LOG:-OFF}"/>
  <!-- The AWS SDK's debug output includes session tokens. -->
  <logger name="software.amazon.awssdk" level="WARN"/>

  <!-- The demo stops members on purpose, so their warnings are no news. -->
  <root level="${PAWL_LOG:-ERROR}">
    <appender-ref ref="console"/>
  </root>
</configuration>
