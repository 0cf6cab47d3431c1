# The worker: docker build -f ops/container/worker.Dockerfile -t lanekeeper/worker worker/target
# Run it with --read-only --tmpfs /tmp and a stop time-out above --drain-timeout. Secrets come from files that
# LANEKEEPER_DB_PASSWORD_FILE and the like name, never from build arguments.

# ZSTD bodies need a native library. The client would unpack it into /tmp, which is often mounted noexec.
FROM eclipse-temurin:17-jdk-jammy AS zstd
ARG TARGETARCH
WORKDIR /build
COPY worker.jar .
RUN jar -xf worker.jar linux && cp linux/"$(echo "$TARGETARCH" | sed s/arm64/aarch64/)"/libzstd-jni-*.so libzstd-jni.so

FROM eclipse-temurin:17-jre-jammy
# Since Docker 28.1, COPY would create this folder with the mode of the jar, and only root could enter it.
RUN mkdir -m 0755 /opt/lanekeeper
COPY --chmod=0444 worker.jar /opt/lanekeeper/worker.jar
COPY --from=zstd --chmod=0555 /build/libzstd-jni.so /opt/lanekeeper/libzstd-jni.so
# The JVM starts faster with an archive of its classes. This worker loads most of them, then fails: port 1 is closed.
RUN --mount=type=tmpfs,target=/tmp \
    java -Xlog:cds=off -Xlog:cds+dynamic=off -XX:ArchiveClassesAtExit=/opt/lanekeeper/worker.jsa \
      -jar /opt/lanekeeper/worker.jar \
      run --preflight off --db jdbc:h2:mem:build --http-port 0 --endpoints 127.0.0.1:1; \
    test -s /opt/lanekeeper/worker.jsa
USER 10001:10001
WORKDIR /tmp
# Loopback is unreachable from outside the container. Restrict access when you publish the port.
ENV LANEKEEPER_HTTP_HOST=0.0.0.0 \
    LANEKEEPER_LOG_FORMAT=json
EXPOSE 9464
STOPSIGNAL SIGTERM
# With exec, the JVM is process 1 and receives signals. It silently ignores an incompatible class archive.
# JDK 17 can crash if it uses an archive together with an agent, so "shift" then drops that option.
ENTRYPOINT ["bash", "-c", \
  "[[ $JAVA_TOOL_OPTIONS$JDK_JAVA_OPTIONS$_JAVA_OPTIONS =~ -(javaagent|agentlib|agentpath): ]] && shift; exec java \"$@\"", \
  "java", "-XX:SharedArchiveFile=/opt/lanekeeper/worker.jsa", \
  "-XX:MaxRAMPercentage=70", "-XX:+ExitOnOutOfMemoryError", \
  "-Xlog:cds=off", "-Xlog:cds+dynamic=off", \
  "-DZstdNativePath=/opt/lanekeeper/libzstd-jni.so", \
  "-jar", "/opt/lanekeeper/worker.jar"]
CMD ["run"]
