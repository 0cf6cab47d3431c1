package dev.lanekeeper.worker.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.testing.ManyRows;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.config.Login.Grant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class RedriveAllIT {
  private static final String TOKEN = "correct-horse-battery-staple";

  @Test
  void planHasEveryParkedGroup() throws Exception {
    try (StuckShop shop =
        new StuckShop(
            DatabaseProduct.POSTGRESQL,
            Optional.of(Login.withToken(TOKEN, Grant.READING_AND_CHANGES)))) {
      new ManyRows(shop.fixture().database()).groups(200_000, GroupState.PARKED);
      FormClient client = new FormClient(shop.url());
      client.signIn(TOKEN);

      String plan =
          client
              .send("select-redrive", Map.of("of", "all"))
              .headers()
              .firstValue("Location")
              .orElseThrow();

      assertThat(client.get(plan)).contains("<h1>Redrive 200013 groups</h1>");
    }
  }
}
