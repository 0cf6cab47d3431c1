<?xml version="1.0" encoding="UTF-8"?>
<!-- For the logging system inside RocketMQ's classic client, hence the class names. -->
<configuration>
  <statusListener class="org.apache.rocketmq.logging.ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="file" class="org.apache.rocketmq.logging.ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${rocketmq.log.root}/rocketmq-classic-client.log</file>
    <rollingPolicy class="org.apache.rocketmq.logging.ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
      <fileNamePattern>${rocketmq.log.root}/rocketmq-classic-client.%i.log</fileNamePattern>
      <minIndex>1</minIndex>
      <maxIndex>3</maxIndex>
    </rollingPolicy>
    <triggeringPolicy class="org.apache.rocketmq.logging.ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
      <maxFileSize>10MB</maxFileSize>
    </triggeringPolicy>
    <encoder class="org.apache.rocketmq.logging.ch.qos.logback.classic.encoder.PatternLayoutEncoder">
      <!-- Logs only the root cause and its location, since an outage repeats every stack trace once a second for each
           queue. -->
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5p [%t] %logger{12} - %m%n%rEx{${rocketmq.log.frames:-2}}</pattern>
      <charset class="java.nio.charset.Charset">UTF-8</charset>
    </encoder>
  </appender>
  <root level="${rocketmq.log.level:-warn}">
    <appender-ref ref="file"/>
  </root>
</configuration>
