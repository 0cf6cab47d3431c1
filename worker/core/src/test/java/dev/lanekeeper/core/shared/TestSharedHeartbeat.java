package dev.lanekeeper.core.shared;

import java.util.List;
import org.jdbi.v3.core.Jdbi;

/** The shared heartbeat of one consumer, without threads. */
public final class TestSharedHeartbeat {
  private final SharedHeartbeat heartbeat;
  private final Member member;

  public TestSharedHeartbeat(Jdbi jdbi, Member member) {
    this.heartbeat = new SharedHeartbeat(jdbi);
    this.member = member;
  }

  public void beat() {
    heartbeat.beat(List.of(member));
  }
}
