package dev.lanekeeper.worker.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.RequestOptions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A browser tab that shares no cookies with other tests. Closing it fails the test if a page sent a
 * request to another host or had a script error.
 */
final class Tab implements AutoCloseable {
  private final List<String> externalRequests = new CopyOnWriteArrayList<>();
  private final List<String> problems = new CopyOnWriteArrayList<>();
  private final String url;
  private final BrowserContext context;
  private final Page page;

  /** Opens a tab for the console at the given URL. */
  Tab(String url) {
    this(url, new Browser.NewContextOptions());
  }

  Tab(String url, Browser.NewContextOptions options) {
    this.url = url;
    this.context = TestBrowser.get().newContext(options);
    this.page = newPage();
  }

  /** Signs in as "grace" by posting the form, which is much faster than using the page. */
  void signIn(String token) {
    APIResponse response =
        context
            .request()
            .post(
                url + SignInPage.ROUTE,
                RequestOptions.create()
                    .setHeader("Origin", url.replaceFirst("/$", ""))
                    .setForm(FormData.create().set("name", "grace").set("token", token))
                    .setMaxRedirects(0));
    assertThat(response.status()).isEqualTo(303);
  }

  /** Starts the page's own refresh without waiting for its timer, and waits until it has ended. */
  void refresh() {
    page.evaluate(
        """
        () => new Promise((done) => {
          document.addEventListener('htmx:beforeSwap', () => setTimeout(done), {once: true});
          document.dispatchEvent(new Event('visibilitychange'));
        })
        """);
  }

  Page page() {
    return page;
  }

  /** Opens another page in the same browser context. */
  Page newPage() {
    Page opened = context.newPage();
    opened.onRequest(request -> {
      if (!request.url().startsWith(url) && !request.url().startsWith("data:")) {
        externalRequests.add(request.url());
      }
    });
    opened.onPageError(problems::add);
    opened.onConsoleMessage(message -> {
      if (message.type().equals("error") && !message.text().contains("status of 4")) {
        problems.add(message.text());
      }
    });
    return opened;
  }

  @Override
  public void close() {
    context.close();
    assertThat(externalRequests).isEmpty();
    assertThat(problems).isEmpty();
  }
}
