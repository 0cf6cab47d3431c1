package dev.lanekeeper.common.broker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.rocketmq.shaded.io.grpc.ConnectivityState;
import org.apache.rocketmq.shaded.io.grpc.ConnectivityStateInfo;
import org.apache.rocketmq.shaded.io.grpc.EquivalentAddressGroup;
import org.apache.rocketmq.shaded.io.grpc.LoadBalancer;
import org.apache.rocketmq.shaded.io.grpc.LoadBalancerProvider;
import org.apache.rocketmq.shaded.io.grpc.LoadBalancerRegistry;
import org.apache.rocketmq.shaded.io.grpc.Status;
import org.apache.rocketmq.shaded.io.grpc.SynchronizationContext.ScheduledHandle;
import org.jspecify.annotations.Nullable;

/**
 * Sends all calls of a channel to the first proxy that answers. The default policy of gRPC tries
 * the next address only after a failure, but a hanging proxy accepts the connection and never
 * fails. This policy also tries it after a short silence, as RFC 8305 does for TCP.
 *
 * <p>The selection is repeated when the connection closes, or when RocketMQ's client gives it up
 * after two unanswered heartbeats. Not thread-safe; gRPC calls it in the channel's synchronization
 * context.
 */
final class ProxySelector extends LoadBalancer {
  /** The name of this policy. Channels that do not ask for it are not affected. */
  static final String POLICY = Provider.register();

  private static final long NEXT_ADDRESS_DELAY_MILLIS = 250;

  private final Helper channel;

  /** The connections of the current selection. gRPC retries those that fail. */
  private final Map<EquivalentAddressGroup, Subchannel> candidates = new HashMap<>();

  private final Set<EquivalentAddressGroup> failed = new HashSet<>();
  private List<EquivalentAddressGroup> addresses = List.of();
  private @Nullable EquivalentAddressGroup selected;
  private @Nullable ScheduledHandle nextAttempt;

  private ProxySelector(Helper channel) {
    this.channel = channel;
  }

  @Override
  public void handleResolvedAddresses(ResolvedAddresses resolved) {
    addresses = resolved.getAddresses();
    if (selected == null
        ? !addresses.containsAll(candidates.keySet())
        : !addresses.contains(selected)) {
      closeAll();
    }
    tryNextAddress();
  }

  /** Continues with the known addresses, if there are any. */
  @Override
  public void handleNameResolutionError(Status error) {
    if (addresses.isEmpty()) {
      publish(ConnectivityState.TRANSIENT_FAILURE, () -> PickResult.withError(error));
    }
  }

  @Override
  public void requestConnection() {
    if (candidates.isEmpty()) {
      tryNextAddress();
    }
  }

  private void tryNextAddress() {
    if (selected == null) {
      addresses.stream()
          .filter(address -> !candidates.containsKey(address))
          .findFirst()
          .ifPresent(this::connect);
    }
  }

  private void connect(EquivalentAddressGroup address) {
    Subchannel connection =
        channel.createSubchannel(CreateSubchannelArgs.newBuilder().setAddresses(address).build());
    candidates.put(address, connection);
    connection.start(change -> {
      if (connection.equals(candidates.get(address))
          && (selected == null || selected.equals(address))) {
        changed(address, connection, change);
      }
    });
    connection.requestConnection();
    cancelNextAttempt();
    nextAttempt =
        channel
            .getSynchronizationContext()
            .schedule(
                this::tryNextAddress,
                NEXT_ADDRESS_DELAY_MILLIS,
                TimeUnit.MILLISECONDS,
                channel.getScheduledExecutorService());
  }

  private void changed(
      EquivalentAddressGroup address, Subchannel connection, ConnectivityStateInfo change) {
    ConnectivityState state = change.getState();
    switch (state) {
      case CONNECTING -> {
        failed.remove(address);
        publish(state, PickResult::withNoResult);
      }
      case READY -> {
        selected = address;
        candidates.values().stream()
            .filter(other -> !other.equals(connection))
            .forEach(Subchannel::shutdown);
        publish(state, () -> PickResult.withSubchannel(connection));
      }
      case TRANSIENT_FAILURE -> {
        failed.add(address);
        channel.refreshNameResolution();
        tryNextAddress();
        if (failed.containsAll(addresses)) {
          publish(state, () -> PickResult.withError(change.getStatus()));
        }
      }
      case IDLE -> {
        closeAll();
        channel.refreshNameResolution();
        publish(state, this::connectForCall);
      }
      case SHUTDOWN -> {}
    }
  }

  /** Lets a call wait for a new selection. Runs in the caller's thread. */
  private PickResult connectForCall() {
    channel.getSynchronizationContext().execute(this::requestConnection);
    return PickResult.withNoResult();
  }

  private void publish(ConnectivityState state, Supplier<PickResult> result) {
    channel.updateBalancingState(
        state,
        new SubchannelPicker() {
          @Override
          public PickResult pickSubchannel(PickSubchannelArgs call) {
            return result.get();
          }
        });
  }

  @Override
  public void shutdown() {
    addresses = List.of();
    closeAll();
  }

  private void closeAll() {
    cancelNextAttempt();
    candidates.values().forEach(Subchannel::shutdown);
    candidates.clear();
    failed.clear();
    selected = null;
  }

  private void cancelNextAttempt() {
    if (nextAttempt != null) {
      nextAttempt.cancel();
    }
  }

  private static final class Provider extends LoadBalancerProvider {
    private static final int DEFAULT_PRIORITY = 5;

    static String register() {
      Provider provider = new Provider();
      LoadBalancerRegistry.getDefaultRegistry().register(provider);
      return provider.getPolicyName();
    }

    @Override
    public String getPolicyName() {
      return "lanekeeper_first_to_answer";
    }

    @Override
    public boolean isAvailable() {
      return true;
    }

    @Override
    public int getPriority() {
      return DEFAULT_PRIORITY;
    }

    @Override
    public LoadBalancer newLoadBalancer(Helper channel) {
      return new ProxySelector(channel);
    }
  }
}
