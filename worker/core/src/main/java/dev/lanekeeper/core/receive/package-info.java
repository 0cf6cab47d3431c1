/**
 * Receives messages from RocketMQ, extends their leases (invisible time) and acknowledges them.
 *
 * <p>The broker counts acknowledgements by offset (ops/rocketmq.md#acknowledgements). The simple
 * and the push receiver therefore acknowledge in order of receipt, and return everything after the
 * first unsettled message. {@code ReceiveLinger} lets quick messages gather before a receive
 * (ops/adr/0011), and {@code OrderFilter} takes out the unordered deliveries. {@code
 * OrderedSimpleConsumer} and {@code OrderedPushConsumer} extend classes of the RocketMQ client, and
 * are therefore in its package, in the module {@code common}. {@code ClientOverrides} lists what
 * they override.
 *
 * <p>{@code Returns} decides whether an unfinished shipment is returned, stored or kept. A paused
 * or stopping receiver starts no call, but its open calls still get messages, so later returns are
 * delayed until those have ended.
 *
 * <p>In both modes, each message has a {@code Lease}, which the worker extends. If the database
 * falls silent, the threads that own the shipments hang, and {@code LeaseWatch} returns these in
 * their place.
 *
 * <p>Pull mode reads its queues itself (ops/adr/0015). {@code OrderedConsumer} locks them, and
 * {@code PullDispatcher} advances over settled and deferred messages. A valid {@code QueueLock}
 * takes the place of the lease. Each topic has its own classic client, so that it gets no queue of
 * another (ops/rocketmq.md#the-classic-client).
 */
@NullMarked
package dev.lanekeeper.core.receive;

import org.jspecify.annotations.NullMarked;
