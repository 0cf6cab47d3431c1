package dev.lanekeeper.engine.internal.doctor;

/** A right of RocketMQ's access control that a check needs. */
enum BrokerRight {
  READ_OFFSETS(
      "reading offsets needs the rights Sub and Get on the topic and the group",
      Severity.WARNING,
      "grant them; see worker/docs/clusters.md#access-control"),
  LIST_GROUPS(
      "reading the group at the brokers needs the right List on all groups",
      Severity.NOTE,
      "run doctor once as an administrator; workers do not need this right"),
  READ_SETTINGS(
      "reading the brokers' settings needs the right Get on the cluster",
      Severity.NOTE,
      "run doctor once as an administrator; do not give workers this right, because the settings contain the broker's credentials");

  private final String need;
  private final Severity severity;
  private final String remedy;

  BrokerRight(String need, Severity severity, String remedy) {
    this.need = need;
    this.severity = severity;
    this.remedy = remedy;
  }

  /**
   * Returns the finding of a check that could not be made without this right.
   *
   * @param why the problem that the check would have found
   */
  Finding missingFor(Check check, CharSequence why) {
    return new Finding(check.name(), severity, "not checked: " + need, why, remedy);
  }
}
