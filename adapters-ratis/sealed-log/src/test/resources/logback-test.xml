<!-- The tests restart servers and corrupt data on purpose, so library logging is only noise. -->
<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n%ex{3}</pattern>
    </encoder>
  </appender>
  <root level="OFF">
    <appender-ref ref="stderr"/>
  </root>
  <logger name="io.pawl" level="ERROR"/>
</configuration>
