# A complete demo installation on one machine: RocketMQ, PostgreSQL, two workers, Prometheus, Grafana.
#   mvn -B -Dquick package
#   DB_PASSWORD_FILE="$PWD/password" docker compose -f ops/compose.yaml up --build
#   java -jar producer-tool/target/producer-tool.jar replay producer-tool/samples/orders-1000.csv --endpoints 127.0.0.1:8081
# Create the password file first. The database and the workers share it, so the users in the containers must be able to read it
# (chmod a+r). Ports are open on loopback only.
name: lanekeeper

x-worker: &worker
  # Only "migrate" builds this image: Compose fails if several services build the same tag.
  image: lanekeeper/worker
  pull_policy: never
  command: [run]
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 512m
  pids_limit: 512
  stop_grace_period: 45s
  restart: unless-stopped
  secrets: [db-password]
  environment:
    LANEKEEPER_ENDPOINTS: proxy:8081
    LANEKEEPER_TLS: "false"
    LANEKEEPER_TOPIC: ledger
    LANEKEEPER_GROUP: ledger-worker
    LANEKEEPER_DB: jdbc:postgresql://postgres/orders
    LANEKEEPER_DB_USER: lanekeeper
    LANEKEEPER_DB_PASSWORD_FILE: /run/secrets/db-password
    LANEKEEPER_NAME_SERVER: namesrv:9876
  depends_on:
    migrate: {condition: service_completed_successfully}
    proxy: {condition: service_healthy}

services:
  namesrv:
    image: apache/rocketmq:5.5.0
    command: [sh, mqnamesrv]
    environment: {JAVA_OPT_EXT: -Xms256m -Xmx256m -Xmn128m}

  broker:
    image: apache/rocketmq:5.5.0
    command: [sh, mqbroker, -n, "namesrv:9876", -c, /etc/rocketmq/broker.conf]
    environment: {JAVA_OPT_EXT: -Xms512m -Xmx512m -Xmn256m}
    volumes:
      - ./rocketmq/broker.conf:/etc/rocketmq/broker.conf:ro
      - broker-store:/home/rocketmq/store
    depends_on:
      namesrv: {condition: service_started}
      broker-store: {condition: service_completed_successfully}

  # Docker creates a volume for root, and the broker runs as uid 3000.
  broker-store:
    image: apache/rocketmq:5.5.0
    user: root
    command: [chown, "3000:3000", /home/rocketmq/store]
    network_mode: none
    volumes: [broker-store:/home/rocketmq/store]

  proxy:
    image: apache/rocketmq:5.5.0
    command: [sh, mqproxy, -n, "namesrv:9876"]
    environment: {JAVA_OPT_EXT: -Xms256m -Xmx512m -Xmn128m}
    ports: ["127.0.0.1:8081:8081"]
    healthcheck:
      test: [CMD, bash, -c, "</dev/tcp/127.0.0.1/8081"]
      interval: 5s
      timeout: 5s
      retries: 24
    depends_on:
      topics: {condition: service_completed_successfully}

  # Creates the FIFO topic and the orderly consumer group before anything is sent. Proxies broadcast their clients to
  # each other in the last group (-d true), which the broker does not create by itself.
  topics:
    image: apache/rocketmq:5.5.0
    command:
      - sh
      - -ec
      - |
        admin() { sh mqadmin "$$@" -n namesrv:9876 -c DefaultCluster | grep success; } # It exits with 0 in any case.
        until admin updateTopic -t ledger -r 16 -w 16 -a +message.type=FIFO; do sleep 2; done
        until admin updateSubGroup -g ledger-worker -o true -r 10000; do sleep 2; done
        until admin updateSubGroup -g CID_DefaultHeartBeatSyncerTopic -d true; do sleep 2; done
    depends_on: [broker]

  postgres:
    image: postgres:17
    environment:
      POSTGRES_DB: orders
      POSTGRES_USER: lanekeeper
      POSTGRES_PASSWORD_FILE: /run/secrets/db-password
    secrets: [db-password]
    volumes: [postgres-data:/var/lib/postgresql/data]
    healthcheck:
      # Over TCP, because the image first runs a temporary server on the Unix socket.
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, lanekeeper, -d, orders]
      interval: 5s
      timeout: 5s
      retries: 12

  migrate:
    <<: *worker
    build:
      context: ../worker/target
      dockerfile: ../../ops/container/worker.Dockerfile
    command: [migrate]
    restart: "no"
    depends_on:
      postgres: {condition: service_healthy}
    environment:
      LANEKEEPER_DB: jdbc:postgresql://postgres/orders
      LANEKEEPER_DB_USER: lanekeeper
      LANEKEEPER_DB_PASSWORD_FILE: /run/secrets/db-password

  worker-1:
    <<: *worker
    ports: ["127.0.0.1:9464:9464"]

  worker-2:
    <<: *worker
    ports: ["127.0.0.1:9466:9464"]

  # The web console. Its log has the link that signs you in: docker compose -f ops/compose.yaml logs console
  console:
    <<: *worker
    command: [console, "--public-url=http://127.0.0.1:9465"]
    ports: ["127.0.0.1:9465:9465"]

  prometheus:
    image: prom/prometheus:v3.5.0
    command: [--config.file=/etc/prometheus/prometheus.yml]
    volumes:
      - ./prometheus/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./prometheus/alerts.yml:/etc/prometheus/alerts.yml:ro
    ports: ["127.0.0.1:9090:9090"]

  grafana:
    image: grafana/grafana:12.1.0
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro
      - ./grafana/dashboard.json:/var/lib/grafana/dashboards/lanekeeper.json:ro
    ports: ["127.0.0.1:3000:3000"]
    depends_on: [prometheus]

secrets:
  db-password:
    file: ${DB_PASSWORD_FILE:?name a file that holds a password}

volumes:
  broker-store:
  postgres-data:
