<!-- For a BankProcess. The campaign searches its output for plaintext and false alarms. -->
<configuration>
  <appender name="err" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <charset>UTF-8</charset>
      <pattern>%d{ISO8601, UTC} %-5level %logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.pawl" level="INFO"/>
  <!-- Ratis logs routine events as warnings and errors. Pawl reports those that matter itself. -->
  <logger name="org.apache.ratis" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="err"/>
  </root>
</configuration>
