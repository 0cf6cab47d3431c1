package dev.lanekeeper.worker.model;

/**
 * One operation of an order, and how the handler will treat it. Immutable.
 *
 * @param kind create, add, modify or delete
 * @param transaction empty for a delete
 * @param note the instruction for {@code FaultyWorker}: fail, pause, or empty
 * @param trouble whether the operation parks its order, and how an operator fixes that
 * @param last whether this is the order's last operation
 */
record Operation(
    String order,
    int sequence,
    String kind,
    String transaction,
    int cents,
    String note,
    Trouble trouble,
    boolean last) {

  /** Whether an operation can be applied, and what an operator does when it cannot. */
  enum Trouble {
    /** Applied by a worker, perhaps after some attempts. */
    NONE,
    /** Fails in every attempt of a worker; an operator's redrive succeeds. */
    FAILS,
    /** Rejected by the handler; an operator replaces the payload with a valid one. */
    REPLACED,
    /** Rejected by the handler; an operator skips it. */
    SKIPPED
  }

  boolean parks() {
    return trouble != Trouble.NONE;
  }

  boolean isRejected() {
    return trouble == Trouble.REPLACED || trouble == Trouble.SKIPPED;
  }

  /** Returns the payload to send. A rejected one modifies a transaction that does not exist. */
  String body() {
    return isRejected() ? json("modify", "missing") : json(kind, transaction);
  }

  /** Returns the payload with which an operator replaces a rejected one. */
  String correctedBody() {
    return json(kind, transaction);
  }

  private String json(String op, String id) {
    String money =
        op.equals("delete")
            ? ""
            : ",\"txn_id\":\"%s\",\"amount\":%d.%02d,\"currency\":\"EUR\""
                .formatted(id, cents / 100, cents % 100);
    return "{\"op\":\"%s\",\"order_id\":\"%s\",\"seq\":%d%s,\"note\":\"%s\"}"
        .formatted(op, order, sequence, money, note);
  }

  @Override
  public String toString() {
    String what = (parks() ? " " + trouble : "") + (note.isEmpty() ? "" : " " + note);
    return order + "#" + sequence + what + (last ? " last" : "");
  }
}
