package dev.lanekeeper.core.consumer;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/** The host name and program version that a worker reports. */
public final class ProcessInfo {
  private ProcessInfo() {}

  public static String version() {
    return Optional.ofNullable(ProcessInfo.class.getPackage().getImplementationVersion())
        .orElse("development");
  }

  static String host() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException unresolved) {
      return "unknown";
    }
  }
}
