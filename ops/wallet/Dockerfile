# A handler on Lanekeeper's image: docker build -t registry.example/wallet:1 .
# Settings and secrets stay outside, so that one image serves all environments.
FROM lanekeeper/worker:2.0.0 AS worker

FROM eclipse-temurin:25-jdk-noble AS build
WORKDIR /build
COPY --from=worker /opt/lanekeeper/worker.jar ./
COPY *.java ./
RUN javac --release 25 -parameters -cp worker.jar -d classes *.java && jar cf wallet.jar -C classes .

FROM worker
COPY --from=build --chmod=0444 /build/wallet.jar /opt/lanekeeper/wallet.jar
ENV LANEKEEPER_HANDLERS_PATH=/opt/lanekeeper/wallet.jar
ENV LANEKEEPER_HANDLER=Wallet
