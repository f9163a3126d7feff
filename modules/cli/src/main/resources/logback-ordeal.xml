<!-- Logs of Ordeal and its libraries go to tool.log in the run directory. Commands without a run log nothing.
     This file is not named logback.xml because it would then configure every project that has this jar on its class path. -->
<configuration>
  <!-- On a full disk, logback would print its own troubles on the terminal. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="file" class="ch.qos.logback.core.FileAppender">
    <file>${ordeal.tool.log:-/dev/null}</file>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <root level="INFO">
    <appender-ref ref="file"/>
  </root>
</configuration>
