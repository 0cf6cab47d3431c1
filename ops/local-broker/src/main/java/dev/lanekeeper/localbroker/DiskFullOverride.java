package dev.lanekeeper.localbroker;

import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.jspecify.annotations.Nullable;

/**
 * Clears the broker's "disk full" flag before each message is stored. RocketMQ rejects messages
 * above 90 % disk usage regardless of its settings, and build machines often exceed that.
 */
final class DiskFullOverride implements PutMessageHook {
  private final MessageStore store;

  private DiskFullOverride(MessageStore store) {
    this.store = store;
  }

  static void install(MessageStore store) {
    store.getPutMessageHookList().addFirst(new DiskFullOverride(store));
  }

  @Override
  public String hookName() {
    return "never-full";
  }

  @Override
  public @Nullable PutMessageResult executeBeforePutMessage(MessageExt message) {
    store.getRunningFlags().getAndMakeDiskOK();
    return null;
  }
}
