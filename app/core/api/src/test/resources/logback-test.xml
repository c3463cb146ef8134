<!-- Tests inject failures, so errors are expected. A test that checks them adds its own appender. -->
<configuration>
  <root level="ERROR"/>
</configuration>
