<!-- A failed simulation prints its own timeline. -->
<configuration>
  <root level="off"/>
</configuration>
