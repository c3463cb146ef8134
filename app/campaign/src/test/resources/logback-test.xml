<!-- Tests inject failures, so warnings are expected. They go to a file, for when a test fails. -->
<configuration>
  <appender name="file" class="ch.qos.logback.core.FileAppender">
    <file>target/test.log</file>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0} %msg%n%ex{3}</pattern>
    </encoder>
  </appender>
  <root level="OFF">
    <appender-ref ref="file"/>
  </root>
  <logger name="io.pawl" level="INFO"/>
</configuration>
