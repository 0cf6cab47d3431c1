package dev.lanekeeper.worker.console;

import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpStatus;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Creates HTTP handlers that perform the action of a submitted form and redirect to the page that
 * shows its result. Thread-safe.
 */
final class FormHandlers {
  private final String consumerGroup;
  private final UserSessions userSessions;

  FormHandlers(Pages pages) {
    this.consumerGroup = pages.consumerGroup();
    this.userSessions = pages.userSessions();
  }

  interface Change {
    /**
     * Makes the change that a submitted form requests.
     *
     * @return a description for the operator; empty if the page needs none
     * @throws NotPossibleException if the change is refused; the form shows the message
     */
    String apply(Form form);
  }

  /** A form action after which the browser is redirected to a different page. */
  interface PageAction {
    /**
     * Executes the action.
     *
     * @return the URL of the new page
     * @throws NotPossibleException if the action is refused; the form shows the message
     */
    String execute(Form form);
  }

  Handler handler(Change change) {
    return request -> {
      Form form = form(request);
      runAndRedirect(
          request,
          form,
          () -> {
            userSessions.storeFormResult(
                request,
                new FormResult(Links.currentPage(request), true, change.apply(form), Map.of()));
            // A form's "next" field overrides the redirect back to the form's page. That page may
            // no longer exist, for example after its dead letter was replayed.
            return Links.page(form.text(form.text("next").isEmpty() ? "page" : "next"));
          });
    };
  }

  Handler pageAction(PageAction pageAction) {
    return request -> {
      Form form = form(request);
      runAndRedirect(request, form, () -> pageAction.execute(form));
    };
  }

  private Form form(Context request) {
    return new Form(request, consumerGroup, userSessions.operator(request).orElseThrow());
  }

  /**
   * Redirects to the page that the action returns, or back to the form if the action is refused.
   */
  private void runAndRedirect(Context request, Form form, Supplier<String> action) {
    try {
      request.redirect(action.get(), HttpStatus.SEE_OTHER);
    } catch (NotPossibleException refusal) {
      userSessions.storeFormResult(
          request,
          new FormResult(Links.currentPage(request), false, refusal.getMessage(), form.all()));
      redirectBack(request);
    }
  }

  /** Redirects to the form's page, so that a reload does not submit the form again. */
  static void redirectBack(Context request) {
    request.redirect(Links.page(request.formParam("page")), HttpStatus.SEE_OTHER);
  }
}
