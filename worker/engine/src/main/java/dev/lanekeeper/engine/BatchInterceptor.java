package dev.lanekeeper.engine;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.Message;
import java.util.List;

/**
 * An interceptor that can also wrap the call of a {@link BatchHandler}. If a consumer has any other
 * interceptor, its handler gets one message at a time, because each may need its own context.
 */
public interface BatchInterceptor extends MessageInterceptor {

  /** Does for a batch of several messages what {@link #intercept} does for one. */
  void interceptBatch(List<Message> messages, Invocation invocation) throws Exception;
}
