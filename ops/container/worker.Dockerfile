# The worker: docker build -f ops/container/worker.Dockerfile -t lanekeeper/worker worker/target
# Run it with --read-only --tmpfs /tmp and a stop time-out above --drain-timeout. Secrets come from files that
# LANEKEEPER_DB_PASSWORD_FILE and the like name, never from build arguments.

# ZSTD bodies need a native library. The client would unpack it into /tmp, which is often mounted noexec.
FROM eclipse-temurin:25-jdk-noble AS zstd
ARG TARGETARCH
WORKDIR /build
COPY worker.jar .
RUN jar -xf worker.jar linux && cp linux/"$(echo "$TARGETARCH" | sed s/arm64/aarch64/)"/libzstd-jni-*.so libzstd-jni.so

FROM eclipse-temurin:25-jre-noble
# Since Docker 28.1, COPY would create this folder with the mode of the jar, and only root could enter it.
RUN mkdir -m 0755 /opt/lanekeeper
COPY --chmod=0444 worker.jar /opt/lanekeeper/worker.jar
COPY --from=zstd --chmod=0555 /build/libzstd-jni.so /opt/lanekeeper/libzstd-jni.so
# The JVM starts faster with an AOT cache of its classes. This worker loads most of them, then fails: port 1 is closed.
RUN --mount=type=tmpfs,target=/tmp \
    java --sun-misc-unsafe-memory-access=allow -XX:AOTCacheOutput=/opt/lanekeeper/worker.aot \
      -jar /opt/lanekeeper/worker.jar \
      run --preflight off --db jdbc:h2:mem:build --http-port 0 --endpoints 127.0.0.1:1; \
    test -s /opt/lanekeeper/worker.aot
USER 10001:10001
WORKDIR /tmp
# Loopback is unreachable from outside the container. Restrict access when you publish the port.
ENV LANEKEEPER_HTTP_HOST=0.0.0.0 \
    LANEKEEPER_LOG_FORMAT=json
EXPOSE 9464
STOPSIGNAL SIGTERM
# The JVM is process 1, and receives signals. ops/lanekeeper explains the options for the cache and for sun.misc.Unsafe.
ENTRYPOINT ["java", "-XX:SharedArchiveFile=/opt/lanekeeper/worker.aot", \
  "-XX:MaxRAMPercentage=70", "-XX:+ExitOnOutOfMemoryError", \
  "--sun-misc-unsafe-memory-access=allow", "-Xlog:aot=off", "-Xlog:cds=off", \
  "-DZstdNativePath=/opt/lanekeeper/libzstd-jni.so", \
  "-jar", "/opt/lanekeeper/worker.jar"]
CMD ["run"]
