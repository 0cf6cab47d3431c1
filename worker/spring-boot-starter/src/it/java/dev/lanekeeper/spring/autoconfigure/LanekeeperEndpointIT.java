package dev.lanekeeper.spring.autoconfigure;

import static dev.lanekeeper.spring.autoconfigure.ShopService.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.Operations;
import dev.lanekeeper.engine.ParkedGroupDetails;
import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.LaneListener;
import dev.lanekeeper.spring.TestApplications;
import java.security.Principal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.jdbc.core.JdbcTemplate;

/** The endpoint's methods. {@code EndpointIT} calls them over HTTP. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LanekeeperEndpointIT {
  private static final String EXPOSED = "management.endpoints.web.exposure.include=lanekeeper";
  private static final String ACTIONS = EndpointAccess.PROPERTY + "=unrestricted";
  private static final String PAYLOADS = EndpointAccess.SHOW_PAYLOADS + "=true";

  @AutoClose
  private final ShopService service =
      new ShopService(ShopService.application().properties(EXPOSED, ACTIONS, PAYLOADS));

  private final LanekeeperEndpoint endpoint = service.bean(LanekeeperEndpoint.class);

  @ParameterizedTest
  @CsvSource({
    "'', false",
    "endpoint.lanekeeper.enabled=true, false",
    "endpoints.enabled-by-default=true, false",
    "endpoint.lanekeeper.access=unrestricted, true",
    "endpoints.access.default=unrestricted, true",
    "endpoints.access.default=unrestricted endpoint.lanekeeper.access=read-only, false",
    "endpoint.lanekeeper.access=unrestricted endpoints.access.max-permitted=read-only, false",
    "endpoints.access.default=none, false",
    "endpoints.access.default=none endpoint.lanekeeper.enabled=true, false"
  })
  void actionsNeedUnrestrictedAccess(String properties, boolean expected) {
    Map<String, Object> values = new HashMap<>();
    for (String property : properties.split(" ", -1)) {
      String[] parts = property.split("=", -1);
      values.put("management." + parts[0], parts[parts.length - 1]);
    }
    StandardEnvironment environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(new MapPropertySource("test", values));

    assertThat(EndpointAccess.allowsActions(environment)).isEqualTo(expected);
  }

  @Test
  void actionsAreOffByDefault() {
    try (ConfigurableApplicationContext context =
        ShopService.application().properties(EXPOSED).run()) {
      WebEndpointResponse<Map<String, Object>> response =
          context
              .getBean(LanekeeperEndpoint.class)
              .act(SecurityContext.NONE, "points", "pause", "test", null, null, null);

      assertRefused(response, 403, "set management.endpoint.lanekeeper.access=unrestricted");
      assertThat(context.getBean(JdbcTemplate.class).queryForList("select * from consumer_pause"))
          .isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"health, read-only", "lanekeeper, none"})
  void endpointNeedsExposureAndAccess(String exposed, String access) {
    try (ConfigurableApplicationContext context =
        TestApplications.withoutJpa()
            .properties(
                "management.endpoints.web.exposure.include=" + exposed,
                EndpointAccess.PROPERTY + "=" + access)
            .run()) {
      assertThat(context.getBeansOfType(LanekeeperEndpoint.class)).isEmpty();
    }
  }

  @Test
  void parkedGroupsHaveTheirCauseAndAPayloadOnlyOnRequest() {
    park("first", "invalid", "purchase");
    park("second", "invalid");
    service
        .bean(JdbcTemplate.class)
        .update(
            "update message_group set changed_at = changed_at - interval '1' hour where name = 'first'");

    assertThat(endpoint.parked("points", null, null, null, 1).getBody().toString())
        .containsPattern(
            "topic=shop, group=first, reason=rejected, error=no price list,"
                + " waitingSeconds=36\\d\\d, heldMessages=2, eventId=")
        .doesNotContain("second,", "secret");
    assertThat(endpoint.parked("points", null, null, null, 1).getBody())
        .containsEntry("more", true);
    assertThat(endpoint.parked("points", null, null, null, 100).getBody())
        .containsOnlyKeys("parked");
    assertThat(endpoint.parked("points", null, "first", true, null).getBody().toString())
        .contains("payload={\"secret\":\"invalid\"}");
    assertRefused(
        endpoint.parked("points", null, null, true, null), 400, "needs the parameter group");
  }

  @Test
  void payloadsAndErrorsAreHiddenByDefault() {
    LanekeeperEndpoint hiding =
        new LanekeeperEndpoint(
            service.bean(Lanekeeper.class),
            true,
            EndpointAccess.showsPayloads(new StandardEnvironment()));
    park("kim", "invalid");

    assertThat(hiding.parked("points", null, "kim", null, null).getBody().toString())
        .contains("group=kim, reason=rejected")
        .doesNotContain("no price list");
    assertRefused(hiding.parked("points", null, "kim", true, null), 403, PAYLOADS);
    assertThat(
            hiding
                .act(SecurityContext.NONE, "points", "redrive", "x", null, "kim", null)
                .getBody()
                .toString())
        .contains("done=false", PAYLOADS)
        .doesNotContain("no price list");
  }

  @Test
  void failedRedriveReturnsItsReason() {
    park("ada", "invalid", "purchase");

    assertThat(act("redrive", "ada", null).getBody())
        .containsEntry("done", false)
        .containsEntry("problem", "no price list");
    service.bean(ShopService.Points.class).acceptedGroups.add("ada");
    assertThat(act("redrive", "ada", null).getBody())
        .isEqualTo(Map.of("done", true, "processedMessages", 2));

    assertThat(service.steps("points", "ada")).containsExactly("1", "2");
    assertThat(actions("ada")).containsExactly("redrive ann test", "redrive ann test");
    assertRefused(act("redrive", "ada", null), 409, "is not parked");
  }

  @Test
  void repeatedSkipDoesNotSkipTheNextMessage() {
    String first = park("bob", "invalid", "invalid", "purchase");

    assertThat(act("skip", "bob", first).getStatus()).isEqualTo(200);
    String second = awaitParked("bob", 2);
    assertRefused(act("skip", "bob", first), 409, "is blocked by event " + second);
    assertThat(act("skip", "bob", second).getStatus()).isEqualTo(200);

    service.awaitSteps("points", "bob", "3");
    assertThat(actions("bob")).containsExactly("skip-head ann test", "skip-head ann test");
  }

  @Test
  void pausedGroupHoldsItsMessages() {
    act("pause-group", "eve", null);
    service.send("shop", "eve", "purchase");
    await()
        .atMost(TIMEOUT)
        .until(() ->
            !service.query("select why from held_message where message_group = 'eve'").isEmpty());
    act("resume-group", "eve", null);

    service.awaitSteps("points", "eve", "1");
    assertThat(actions("eve")).containsExactly("pause ann test", "resume ann test");
  }

  @Test
  void wrongRequestsChangeNothing() {
    SecurityContext nobody = SecurityContext.NONE;

    assertRefused(act("pause", "zoe", null), 400, "use pause-group");
    assertRefused(act("resume", null, null), 409, "is not paused");
    assertRefused(act("redrive", null, null), 400, "group is missing");
    assertRefused(act("skip", "zoe", null), 400, "eventId is missing");
    assertRefused(act("delete", "zoe", null), 404, "the actions are");
    assertRefused(endpoint.act(nobody, "points", "pause", null, null, null, null), 400, "reason");
    assertRefused(
        endpoint.act(nobody, "typo", "pause", "x", null, null, null), 404, "points on shop");
    assertRefused(endpoint.parked("points", null, null, null, 0), 400, "from 1 to 1000");
    assertThat(actions("")).isEmpty();
    assertThat(actions("zoe")).isEmpty();
  }

  @LaneListener(topic = "returns", consumerGroup = "points")
  static class Returns {
    @LaneHandler
    void on() {
      throw new RejectedMessageException("no such order");
    }
  }

  @Test
  void topicsOfOneConsumerGroupAreShownAndChangedSeparately() {
    try (ShopService both =
        new ShopService(
            ShopService.application()
                .sources(Returns.class)
                .properties(EXPOSED, ACTIONS, PAYLOADS))) {
      LanekeeperEndpoint topics = both.bean(LanekeeperEndpoint.class);
      SecurityContext nobody = SecurityContext.NONE;
      both.send("shop", "ada", "invalid");
      both.send("returns", "ada", "return");
      await().atMost(TIMEOUT).until(() -> both.query("select why from held_message").size() == 2);

      assertThat(topics.overview().toString()).contains("topic=shop", "topic=returns");
      assertThat(topics.parked("points", null, null, null, null).getBody().toString())
          .contains(
              "topic=shop, group=ada, reason=rejected, error=no price list",
              "topic=returns, group=ada, reason=rejected, error=no such order");
      assertRefused(
          topics.act(nobody, "points", "redrive", "x", null, "ada", null), 400, "parameter topic");
      both.bean(ShopService.Points.class).acceptedGroups.add("ada");
      assertThat(topics.act(nobody, "points", "redrive", "x", "returns", "ada", null).getBody())
          .containsEntry("problem", "no such order");
      assertThat(both.steps("points", "ada")).isEmpty();
      topics.act(nobody, "points", "redrive", "x", "shop", "ada", null);
      assertThat(both.steps("points", "ada")).containsExactly("1");

      both.send("shop", "bob", "invalid");
      both.send("shop", "eve", "invalid");
      await().atMost(TIMEOUT).until(() -> both.query("select why from held_message").size() == 3);
      both.bean(ShopService.Points.class).acceptedGroups.addAll(List.of("bob", "eve"));
      assertThat(topics.act(nobody, "points", "redrive-all", "x", null, null, null).getBody())
          .isEqualTo(
              Map.of(
                  "done",
                  false,
                  "processedMessages",
                  2,
                  "problem",
                  "1 group still parked: no such order"));
      assertThat(both.steps("points", "eve")).containsExactly("1");

      topics.act(nobody, "points", "pause", "x", null, null, null);
      assertThat(both.query("select reason from consumer_pause")).hasSize(2);
      topics.act(nobody, "points", "resume", "x", "shop", null, null);
      assertThat(both.query("select reason from consumer_pause")).hasSize(1);
      assertThat(topics.act(nobody, "points", "resume", "x", null, null, null).getBody())
          .containsEntry("done", false);
      assertThat(both.query("select reason from consumer_pause")).isEmpty();
    }
  }

  private String park(String customer, String... types) {
    service.send("shop", customer, types);
    return awaitParked(customer, types.length);
  }

  /** Returns the id of the event that blocks the group. */
  private String awaitParked(String customer, int heldMessages) {
    Operations points = service.bean(Lanekeeper.class).consumer("points").operations("test", "");
    return await()
        .atMost(TIMEOUT)
        .until(
            () ->
                points.parkedGroup(customer).filter(group -> group.heldMessages() == heldMessages),
            Optional::isPresent)
        .flatMap(ParkedGroupDetails::eventId)
        .orElseThrow();
  }

  private WebEndpointResponse<Map<String, Object>> act(
      String action, @Nullable String group, @Nullable String eventId) {
    SecurityContext ann =
        new SecurityContext() {
          @Override
          public Principal getPrincipal() {
            return () -> "ann";
          }

          @Override
          public boolean isUserInRole(String role) {
            return false;
          }
        };
    return endpoint.act(ann, "points", action, "test", null, group, eventId);
  }

  private List<String> actions(String customer) {
    return service.query(
        "select concat(action, ' ', author, ' ', reason) from operator_action"
            + " where message_group = ? order by number",
        customer);
  }

  private static void assertRefused(
      WebEndpointResponse<Map<String, Object>> response, int status, String error) {
    assertThat(response.getBody().get("error")).asString().contains(error);
    assertThat(response.getStatus()).isEqualTo(status);
  }
}
