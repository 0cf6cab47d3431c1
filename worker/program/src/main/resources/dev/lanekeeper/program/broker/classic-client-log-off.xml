<?xml version="1.0" encoding="UTF-8"?>
<!-- For the logging system inside RocketMQ's classic client, hence the class name. -->
<configuration>
  <statusListener class="org.apache.rocketmq.logging.ch.qos.logback.core.status.NopStatusListener"/>
  <root level="off"/>
</configuration>
