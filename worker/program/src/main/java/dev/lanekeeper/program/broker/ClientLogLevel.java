package dev.lanekeeper.program.broker;

/** The log level of the RocketMQ client. */
public enum ClientLogLevel {
  OFF,
  ERROR,
  WARN,
  INFO,
  DEBUG
}
