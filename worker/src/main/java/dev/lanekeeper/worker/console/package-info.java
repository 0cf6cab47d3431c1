/**
 * The web console for operators. Only the {@code console} command loads this package.
 *
 * <p>Javalin serves pages that jte templates create on the server. The build compiles the
 * templates, so mistakes stop it. htmx replaces parts of a page, and a small script adds keys and
 * refreshes. Changes are plain forms, so everything works without JavaScript. Links are relative,
 * so the console works below any path of a proxy.
 */
@NullMarked
package dev.lanekeeper.worker.console;

import org.jspecify.annotations.NullMarked;
