package dev.lanekeeper.worker.handler.http;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of the HTTP handler. Immutable.
 *
 * @param url the endpoint: an HTTP or HTTPS URL with a host and without credentials
 * @param connectTimeout the timeout for connecting
 * @param responseTimeout the timeout for the response headers, including redirects; it applies
 *     again to the body
 * @param resultLimit how many bytes of a response are kept
 * @param retriedStatuses the statuses that fail an attempt instead of rejecting the message
 * @param contentType the media type of messages that declare none, if one is configured
 * @param headersFile has further headers for each request, if it is configured
 * @param signature signs each request, if a secret is configured
 * @param allowPrivate whether addresses that are not public may be called
 */
public record HttpSettings(
    URI url,
    Duration connectTimeout,
    Duration responseTimeout,
    int resultLimit,
    Set<Integer> retriedStatuses,
    Optional<String> contentType,
    Optional<HeadersFile> headersFile,
    Optional<Signature> signature,
    boolean allowPrivate) {}
