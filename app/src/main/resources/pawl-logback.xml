<?xml version="1.0" encoding="UTF-8"?>
<!-- Logs warnings and errors to standard error, one line each. Set PAWL_LOG=INFO or DEBUG for more. -->
<configuration>
  <import class="ch.qos.logback.classic.encoder.PatternLayoutEncoder"/>
  <import class="ch.qos.logback.core.ConsoleAppender"/>

  <appender name="ERR" class="ConsoleAppender">
    <target>System.err</target>
    <encoder class="PatternLayoutEncoder">
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %replace(%msg %ex{2}){'\s*[\r\n]+\s*', ' | '}%nopex%n</pattern>
    </encoder>
  </appender>

  <!-- Ratis warns about routine events, such as an unreachable member, an election or a retry. -->
  <logger name="org.apache.ratis" level="${PAWL_LOG:-ERROR}"/>
  <!-- Duplicates the one-line error that Pawl itself prints when a replica halts. -->
  <logger name="org.apache.ratis.server.impl.StateMachineUpdater" level="${PAWL_LOG:-OFF}"/>
  <!-- Logs every request rejected during shutdown, although the sender already receives the error. -->
  <logger name="org.apache.ratis.server.RaftServer$Division" level="${PAWL_LOG:-OFF}"/>
  <!-- Logs failures that the Ratis client also returns to its caller. -->
  <logger name="org.apache.ratis.client.impl.OrderedAsync" level="${PAWL_LOG:-OFF}"/>
  <!-- Key rotations and re-encryptions that nobody requested, so no audit log records them. -->
  <logger name="io.pawl.app.service.background" level="${PAWL_LOG:-${pawl.log.background:-INFO}}"/>

  <root level="${PAWL_LOG:-WARN}">
    <appender-ref ref="ERR"/>
  </root>
</configuration>
