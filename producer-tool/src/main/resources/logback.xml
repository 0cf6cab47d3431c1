<?xml version="1.0" encoding="UTF-8"?>
<!-- Standard output is for data. Commands report their own errors, and long-running commands log state changes. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{20} - %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="dev.lanekeeper" level="info"/>
  <!-- HikariCP logs connection failures with the URL. The command reports them itself, with passwords masked. -->
  <logger name="com.zaxxer.hikari" level="off"/>
  <root level="error">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
