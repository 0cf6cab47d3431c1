package dev.lanekeeper.e2e.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The actuator endpoint of the packaged services, which run with local delivery. The service on
 * Spring Boot 4 has Spring Security, and the one on Spring Boot 3 does not.
 */
class EndpointIT {
  private static final String ACTIONS = "--management.endpoint.lanekeeper.access=unrestricted";
  private static final String PAYLOADS = "--management.endpoint.lanekeeper.show-payloads=true";

  @TempDir Path folder = Path.of("");
  private final HttpClient client = HttpClient.newHttpClient();
  private String url = "";
  private String actuator = "";

  @Test
  void onlyOperatorsRepairGroupsWithSpringSecurity() throws Exception {
    try (JavaProcess service = start(4, ACTIONS, PAYLOADS)) {
      assertThat(send("", request("lanekeeper")).statusCode()).isEqualTo(401);
      assertThat(send("bob", request("lanekeeper")).statusCode()).isEqualTo(200);
      assertThat(post("", "pause", Map.of("reason", "x")).statusCode()).isEqualTo(401);
      assertThat(post("bob", "pause", Map.of("reason", "x")).statusCode()).isEqualTo(403);
      repairGroups("ann");
      assertThat(service.stdout()).contains("LOCAL DELIVERY IS ON");
    }
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void actionsAndPayloadsAreOffByDefault(int bootVersion) throws Exception {
    try (JavaProcess service = start(bootVersion)) {
      HttpResponse<String> refusal = post("ann", "pause", Map.of("reason", "x"));

      assertThat(refusal.statusCode()).isEqualTo(403);
      assertThat(refusal.body()).contains(ACTIONS.substring(2));
      assertThat(send("ann", request("lanekeeper/local?group=c0&payload=true")).statusCode())
          .isEqualTo(403);
      assertThat(get("ann", "lanekeeper").path("actionsAllowed").asBoolean()).isFalse();
      assertThat(query("select action from operator_action")).isEmpty();
    }
  }

  private void repairGroups(String user) throws Exception {
    await()
        .atMost(SpringService.TIMEOUT)
        .until(() -> query("select position from held_message").size() == 4);
    JsonNode parked = get(user, "lanekeeper/local").path("parked");
    assertThat(parked.findValuesAsString("group")).containsExactlyInAnyOrder("c0", "c1");
    assertThat(parked.findValuesAsString("reason")).containsOnly("rejected");
    assertThat(parked.findValuesAsString("error")).containsOnly("the step is rejected");
    assertThat(parked.findValues("waitingSeconds")).hasSize(2);
    assertThat(parked.findValues("payload")).isEmpty();
    JsonNode first = get(user, "lanekeeper/local?group=c0&payload=true").path("parked").path(0);
    assertThat(first.path("payload").asString()).contains("\"customer\":\"c0\"");

    String eventId = first.path("eventId").asString();
    act(user, "skip", Map.of("reason", "broken", "group", "c0", "eventId", eventId));
    Jdbi.create(url)
        .useHandle(handle -> handle.execute("update test_control set rejected_customer = ''"));
    act(user, "redrive", Map.of("reason", "fixed", "group", "c1"));
    await()
        .atMost(SpringService.TIMEOUT)
        .untilAsserted(() ->
            assertThat(
                    query("select concat(customer, ':', step) from step_row order by customer, id"))
                .containsExactly("c0:1", "c0:3", "c1:1", "c1:2", "c1:3"));

    act(user, "pause", Map.of("reason", "update"));
    await()
        .atMost(SpringService.TIMEOUT)
        .until(() -> get(user, "lanekeeper").findValuesAsString("state").equals(List.of("PAUSED")));
    act(user, "resume", Map.of("reason", "updated"));
    assertThat(query("select concat(action, ' ', reason) from operator_action order by number"))
        .containsExactly(
            "skip-head broken",
            "redrive fixed",
            "pause-consumer update",
            "resume-consumer updated");
    assertThat(query("select author from operator_action")).containsOnly(user);
    assertThat(get(user, "health").path("components").path("lanekeeperOutbox").toString())
        .contains("\"unsent\"", "\"localDelivery\":true");
  }

  private JavaProcess start(int bootVersion, String... properties) throws IOException {
    url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    if (bootVersion == 3) { // The other service has Flyway.
      SpringService.createTables(url);
    }
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-Duser.home=" + folder,
                "-jar",
                Jars.springService(bootVersion).toString(),
                "--spring.profiles.active=local",
                "--spring.main.web-application-type=servlet",
                "--spring.datasource.url=" + url,
                "--report.url=" + url,
                "--lanekeeper.local-delivery=true",
                "--management.endpoint.health.show-details=always",
                "--management.endpoints.web.exposure.include=health,lanekeeper"));
    arguments.addAll(List.of(properties));
    JavaProcess service = JavaProcess.start(folder, Map.of(), arguments);
    try {
      String port =
          SpringService.awaitOutput(service, "(?s)started on port (\\d+).*health: UP").group(1);
      actuator = "http://127.0.0.1:" + port + "/actuator/";
      return service;
    } catch (RuntimeException | AssertionError failure) {
      service.close();
      throw failure;
    }
  }

  private List<String> query(String sql) {
    return TestDatabases.query(Jdbi.create(url), sql);
  }

  private JsonNode get(String user, String path) throws Exception {
    return json(send(user, request(path)));
  }

  private void act(String user, String action, Map<String, String> parameters) throws Exception {
    assertThat(json(post(user, action, parameters)).path("done").asBoolean()).isTrue();
  }

  private static JsonNode json(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return JsonMapper.shared().readTree(response.body());
  }

  private HttpResponse<String> post(String user, String action, Map<String, String> parameters)
      throws Exception {
    String body = JsonMapper.shared().writeValueAsString(parameters);
    return send(
        user,
        request("lanekeeper/local/" + action)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(actuator + path)).timeout(SpringService.TIMEOUT);
  }

  private HttpResponse<String> send(String user, HttpRequest.Builder request) throws Exception {
    if (!user.isEmpty()) {
      String login = Base64.getEncoder().encodeToString((user + ":test").getBytes(UTF_8));
      request.header("Authorization", "Basic " + login);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }
}
