<!-- For a NodeProcess, whose standard output carries its responses. -->
<configuration>
  <appender name="err" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %level %msg%n</pattern></encoder>
  </appender>
  <logger name="io.pawl" level="INFO"/>
  <root level="WARN"><appender-ref ref="err"/></root>
</configuration>
