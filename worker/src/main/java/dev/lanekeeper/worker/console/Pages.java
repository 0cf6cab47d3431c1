package dev.lanekeeper.worker.console;

import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.worker.consumer.ConsumerPause;
import dev.lanekeeper.worker.consumer.ConsumerPauses;
import dev.lanekeeper.worker.operate.request.Request;
import dev.lanekeeper.worker.operate.request.RequestProgress;
import dev.lanekeeper.worker.operate.request.Requests;
import dev.lanekeeper.worker.store.Dialect;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/** Renders templates with the shared layout. Thread-safe. */
final class Pages {
  private static final String TEMPLATES = "dev.lanekeeper.worker.console.page";

  private static final String ANSWERED = "answered";

  private final TemplateEngine templates =
      TemplateEngine.createPrecompiled(
          null, ContentType.Html, Pages.class.getClassLoader(), TEMPLATES);
  private final String consumerGroup;
  private final Jdbi jdbi;
  private final Assets assets = new Assets();
  private final Links links = Links.of(assets);
  private final Visitors visitors;
  private final Requests requests;
  private final ConsumerPauses pauses = new ConsumerPauses();

  Pages(String consumerGroup, Database database, Visitors visitors) {
    this.requests = new Requests(database, consumerGroup);
    this.consumerGroup = consumerGroup;
    this.jdbi = database.reading();
    this.visitors = visitors;
  }

  String consumerGroup() {
    return consumerGroup;
  }

  Visitors visitors() {
    return visitors;
  }

  Requests requests() {
    return requests;
  }

  /** Returns the oldest open redrive of several groups. */
  Optional<RequestProgress> bulkRedrive() {
    return requests.open().stream()
        .filter(open -> open.request().kind() == Request.Kind.REDRIVE && open.items() > 1)
        .findFirst();
  }

  Assets assets() {
    return assets;
  }

  /** Reads the current data of the layout. */
  Frame frame(Context request, String title, Frame.Section section) {
    Optional<RequestProgress> redrive = bulkRedrive();
    return jdbi.withHandle(
        handle ->
            frame(
                request,
                title,
                section,
                Dialect.of(handle).now(handle),
                pauses.current(handle, consumerGroup),
                redrive));
  }

  private Frame frame(
      Context request,
      String title,
      Frame.Section section,
      Instant now,
      Optional<ConsumerPause> pause,
      Optional<RequestProgress> redrive) {
    return new Frame(
        title, section, consumerGroup, now, pause, redrive, links, visitors.of(request));
  }

  /** Renders a template as the response. */
  void show(Context request, String template, Frame frame, Map<String, Object> values) {
    Map<String, Object> all = new HashMap<>(values);
    all.put("frame", frame);
    StringOutput html = new StringOutput();
    templates.render(template + ".jte", all, html);
    request.html(html.toString());
    request.attribute(ANSWERED, true);
  }

  /** Returns whether a page was rendered for this request. */
  boolean hasAnswered(Context request) {
    return request.attribute(ANSWERED) != null;
  }

  /** Renders an error page without using the database. */
  void error(Context request, int status, String title, String text) {
    request.status(status);
    show(
        request,
        "error",
        frame(
            request,
            title,
            Frame.Section.OVERVIEW,
            Instant.EPOCH,
            Optional.empty(),
            Optional.empty()),
        Map.of("text", text));
  }
}
