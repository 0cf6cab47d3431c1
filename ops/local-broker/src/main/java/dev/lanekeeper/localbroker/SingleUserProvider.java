package dev.lanekeeper.localbroker;

import com.alibaba.fastjson2.JSON;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.rocketmq.auth.authentication.enums.UserStatus;
import org.apache.rocketmq.auth.authentication.enums.UserType;
import org.apache.rocketmq.auth.authentication.model.User;
import org.apache.rocketmq.auth.authentication.provider.AuthenticationMetadataProvider;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the user account from the server setting {@code initAuthenticationUser} in memory.
 * RocketMQ's own provider would store the secret in the data folder, and ignore a new secret at the
 * next start. RocketMQ instantiates this class by name. Thread-safe once initialized.
 */
public final class SingleUserProvider implements AuthenticationMetadataProvider {
  private volatile @Nullable User user;

  @Override
  public void initialize(AuthConfig config, @Nullable Supplier<?> metadataService) {
    User singleUser = JSON.parseObject(config.getInitAuthenticationUser(), User.class);
    singleUser.setUserType(UserType.SUPER);
    singleUser.setUserStatus(UserStatus.ENABLE);
    user = singleUser;
  }

  @Override
  public CompletableFuture<@Nullable User> getUser(String username) {
    User singleUser = user;
    return CompletableFuture.completedFuture(
        singleUser != null && singleUser.getUsername().equals(username) ? singleUser : null);
  }

  @Override
  public CompletableFuture<List<User>> listUser(String filter) {
    User singleUser = user;
    return CompletableFuture.completedFuture(singleUser == null ? List.of() : List.of(singleUser));
  }

  @Override
  public CompletableFuture<Void> createUser(User added) {
    return unsupported();
  }

  @Override
  public CompletableFuture<Void> deleteUser(String username) {
    return unsupported();
  }

  @Override
  public CompletableFuture<Void> updateUser(User changed) {
    return unsupported();
  }

  private static CompletableFuture<Void> unsupported() {
    return CompletableFuture.failedFuture(
        new UnsupportedOperationException(
            "the local broker has only the user that it was started with"));
  }

  @Override
  public void shutdown() {}
}
