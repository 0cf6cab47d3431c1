package dev.lanekeeper.worker.console;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Renders templates, without using the database. Thread-safe. */
final class Renderer {
  private static final String TEMPLATES = "dev.lanekeeper.worker.console.page";
  private static final String RENDERED = "answered";

  private final TemplateEngine templates =
      TemplateEngine.createPrecompiled(
          null, ContentType.Html, Renderer.class.getClassLoader(), TEMPLATES);
  private final ConsoleSettings settings;
  private final Assets assets;
  private final UserSessions userSessions;

  Renderer(ConsoleSettings settings, Assets assets, UserSessions userSessions) {
    this.settings = settings;
    this.assets = assets;
    this.userSessions = userSessions;
  }

  UserSessions userSessions() {
    return userSessions;
  }

  /**
   * Returns the layout data for a page that needs nothing from the database, such as an error page.
   */
  PageLayout layout(Context request, String title) {
    return layout(request, title, Instant.EPOCH, Optional.empty());
  }

  PageLayout layout(Context request, String title, Instant now, Optional<PageLayout.Scope> scope) {
    return new PageLayout(
        title,
        now,
        scope,
        Links.of(
            assets,
            request,
            settings.showsAll() || scope.map(own -> own.topic().isPresent()).orElse(true)),
        userSessions.of(request),
        settings.hidesBodies());
  }

  /** Renders a template as the response. */
  void show(Context request, String template, PageLayout layout, Map<String, Object> values) {
    Map<String, Object> all = new HashMap<>(values);
    all.put("layout", layout);
    StringOutput html = new StringOutput();
    templates.render(template + ".jte", all, html);
    request.html(html.toString());
    request.attribute(RENDERED, true);
  }

  /** Returns whether a page was rendered for this request. */
  boolean hasRendered(Context request) {
    return request.attribute(RENDERED) != null;
  }

  void error(Context request, int status, String title, String text) {
    request.status(status);
    show(request, "error", layout(request, title), Map.of("text", text));
  }
}
