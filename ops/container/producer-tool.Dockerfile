# The producer-tool: docker build -f ops/container/producer-tool.Dockerfile -t lanekeeper/producer-tool producer-tool/target

# ZSTD bodies need a native library. The client would unpack it into /tmp, which is often mounted noexec.
FROM eclipse-temurin:25-jdk-noble AS zstd
ARG TARGETARCH
WORKDIR /build
COPY producer-tool.jar .
RUN jar -xf producer-tool.jar linux && cp linux/"$(echo "$TARGETARCH" | sed s/arm64/aarch64/)"/libzstd-jni-*.so libzstd-jni.so

FROM eclipse-temurin:25-jre-noble
# Since Docker 28.1, COPY would create this folder with the mode of the jar, and only root could enter it.
RUN mkdir -m 0755 /opt/lanekeeper
COPY --chmod=0444 producer-tool.jar /opt/lanekeeper/producer-tool.jar
COPY --from=zstd --chmod=0555 /build/libzstd-jni.so /opt/lanekeeper/libzstd-jni.so
# An AOT cache, as in worker.Dockerfile. Sending one record loads most classes, then fails: port 1 is closed.
RUN --mount=type=tmpfs,target=/tmp \
    java -jar /opt/lanekeeper/producer-tool.jar generate --orders 1 --operations 1 --seed 1 | \
    java --sun-misc-unsafe-memory-access=allow -XX:AOTCacheOutput=/opt/lanekeeper/producer-tool.aot \
      -jar /opt/lanekeeper/producer-tool.jar replay - --input-format csv --endpoints 127.0.0.1:1; \
    test -s /opt/lanekeeper/producer-tool.aot
USER 10001:10001
WORKDIR /tmp
STOPSIGNAL SIGTERM
ENTRYPOINT ["java", "-XX:SharedArchiveFile=/opt/lanekeeper/producer-tool.aot", \
  "-XX:MaxRAMPercentage=70", "-XX:+ExitOnOutOfMemoryError", \
  "--sun-misc-unsafe-memory-access=allow", "-Xlog:aot=off", "-Xlog:cds=off", \
  "-DZstdNativePath=/opt/lanekeeper/libzstd-jni.so", \
  "-jar", "/opt/lanekeeper/producer-tool.jar"]
CMD ["--help"]
