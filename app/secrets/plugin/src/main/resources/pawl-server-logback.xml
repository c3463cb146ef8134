<?xml version="1.0" encoding="UTF-8"?>
<!-- The server log. PAWL_LOG sets one level for Pawl and all its libraries. -->
<configuration>
  <appender name="server" class="io.pawl.secrets.plugin.logging.ServerLog"/>

  <logger name="io.pawl" level="${PAWL_LOG:-${pawl.log.level:-INFO}}"/>
  <logger name="io.pawl.core.internal.node.monitor.NodeObserver" level="${PAWL_LOG:-${pawl.log.observer.level:-INFO}}"/>
  <!-- Ratis logs routine events as warnings and errors. Pawl reports those that matter itself. -->
  <logger name="org.apache.ratis" level="${PAWL_LOG:-OFF}"/>
  <!-- The AWS SDK's debug output includes session tokens. -->
  <logger name="software.amazon.awssdk" level="WARN"/>

  <root level="${PAWL_LOG:-WARN}">
    <appender-ref ref="server"/>
  </root>
</configuration>
