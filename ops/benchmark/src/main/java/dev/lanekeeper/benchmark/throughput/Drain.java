package dev.lanekeeper.benchmark.throughput;

/**
 * The cost of consuming messages. Immutable.
 *
 * @param consumerCpu the consumer's processor time in seconds, as for broker and database
 * @param roundTrips the round trips to the database; 0 if they were not counted
 */
public record Drain(
    long messages,
    double seconds,
    double consumerCpu,
    double brokerCpu,
    double databaseCpu,
    long roundTrips) {

  public double perSecond() {
    return messages / seconds;
  }

  /** Returns the processor time of consumer, broker and database, in seconds. */
  public double cpu() {
    return consumerCpu + brokerCpu + databaseCpu;
  }

  public Drain plus(Drain other) {
    return new Drain(
        messages + other.messages,
        seconds + other.seconds,
        consumerCpu + other.consumerCpu,
        brokerCpu + other.brokerCpu,
        databaseCpu + other.databaseCpu,
        roundTrips + other.roundTrips);
  }

  Drain minus(Drain other) {
    return new Drain(
        messages - other.messages,
        seconds - other.seconds,
        consumerCpu - other.consumerCpu,
        brokerCpu - other.brokerCpu,
        databaseCpu - other.databaseCpu,
        roundTrips - other.roundTrips);
  }
}
