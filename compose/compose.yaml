# The whole system on one machine: five nodes behind nginx, with PostgreSQL and Redis. docs/running/install.md says
# how to use it and what each value is for.
#
#   compose/make-secrets                                     once
#   docker compose -f compose/compose.yaml up -d --build
name: dlsms

# What happens at the limits of a container:
#   cpus                 the container is slower
#   memory               The kernel ends a process in it, and `restart` starts the container again. For a node this is
#                        like a kill -9: callers get nginx's answer, and the other nodes go on. Without nginx,
#                        connections end (UNAVAILABLE) until it runs again. Without PostgreSQL and Redis, reservations
#                        go on. Files in a `tmpfs` count as memory.
#   pids                 No further process or thread can start; what needs one fails (in a node, OutOfMemoryError).
#   max-size, max-file   The oldest file of the log is deleted.
#   stop_grace_period    The container is killed.
x-logging: &logging
  driver: json-file
  options:
    max-size: 20m
    max-file: "5"

x-node: &node
  # The service n1 builds this image; it is not in any registry.
  pull_policy: never
  command: ["node"]
  # An init process reaps the zombies of killed health checks, which Java and Redis don't do.
  init: true
  restart: unless-stopped
  # A node transfers leadership, finishes the calls in flight and exits within 10 s.
  stop_grace_period: 15s
  read_only: true
  tmpfs: ["/tmp"]
  cap_drop: ["ALL"]
  security_opt: ["no-new-privileges:true"]
  secrets: [staff_password, postgres_password, redis_password]
  # Further node options. Put the files that they name into compose/private/node, which is mounted at /etc/dlsms.
  env_file: &options
    - {path: private/node.env, required: false}
  healthcheck:
    test: ["CMD", "/opt/dlsms/bin/healthy"]
    interval: 5s
    timeout: 3s
    retries: 6
    start_period: 60s
    start_interval: 1s
  deploy:
    resources:
      limits:
        cpus: "2"
        # RocksDB and the network need memory in addition to the heap (DLSMS_HEAP). The rest serves as page cache.
        memory: ${DLSMS_MEMORY:-1g}
        pids: 512
  logging: *logging

x-node-environment: &node-environment
  DLSMS_PEERS: n1@n1:9190,n2@n2:9190,n3@n3:9190,n4@n4:9190,n5@n5:9190
  DLSMS_DATA: /data
  DLSMS_BIND: 0.0.0.0
  # docs/running/install.md lists the services that share a node's networks and can thus reach its peer port.
  DLSMS_PEER_BIND: 0.0.0.0
  # The network `cluster`, from which nginx calls the nodes.
  DLSMS_TRUSTED_PROXIES: 10.190.0.0/24
  DLSMS_HEAP: ${DLSMS_HEAP:-}
  DLSMS_LOG_LEVEL: ${DLSMS_LOG_LEVEL:-INFO}
  DLSMS_SAMPLE_DATA: ${DLSMS_SAMPLE_DATA:-false}
  DLSMS_ALLOW_UNAUTHENTICATED: ${DLSMS_ALLOW_UNAUTHENTICATED:-false}
  DLSMS_FIRST_STAFF: ${DLSMS_FIRST_STAFF:-librarian}
  DLSMS_FIRST_STAFF_PASSWORD_FILE: /run/secrets/staff_password
  DLSMS_POSTGRES: postgresql://dlsms@postgres:5432/dlsms
  DLSMS_POSTGRES_PASSWORD_FILE: /run/secrets/postgres_password
  DLSMS_REDIS: redis://redis:6379
  DLSMS_REDIS_PASSWORD_FILE: /run/secrets/redis_password

services:
  n1:
    <<: *node
    image: dlsms:${DLSMS_VERSION_N1:-${DLSMS_VERSION:-local}}
    build:
      context: ..
      dockerfile: compose/Dockerfile
    # n1's metrics show the result of the last backup and the expiry of nginx's certificate.
    environment: {<<: *node-environment, DLSMS_ID: n1, DLSMS_BACKUPS: /backups, DLSMS_FRONT_CERTIFICATE: /front/front.crt}
    volumes: ["n1-data:/data", "./private/node:/etc/dlsms:ro", "backups:/backups:ro", "./private/front:/front:ro"]
    networks: {cluster: {ipv4_address: 10.190.0.11}, stores: {}}
  n2:
    <<: *node
    image: dlsms:${DLSMS_VERSION_N2:-${DLSMS_VERSION:-local}}
    environment: {<<: *node-environment, DLSMS_ID: n2}
    volumes: ["n2-data:/data", "./private/node:/etc/dlsms:ro"]
    networks: {cluster: {ipv4_address: 10.190.0.12}, stores: {}}
  n3:
    <<: *node
    image: dlsms:${DLSMS_VERSION_N3:-${DLSMS_VERSION:-local}}
    environment: {<<: *node-environment, DLSMS_ID: n3}
    volumes: ["n3-data:/data", "./private/node:/etc/dlsms:ro"]
    networks: {cluster: {ipv4_address: 10.190.0.13}, stores: {}}
  n4:
    <<: *node
    image: dlsms:${DLSMS_VERSION_N4:-${DLSMS_VERSION:-local}}
    environment: {<<: *node-environment, DLSMS_ID: n4}
    volumes: ["n4-data:/data", "./private/node:/etc/dlsms:ro"]
    networks: {cluster: {ipv4_address: 10.190.0.14}, stores: {}}
  n5:
    <<: *node
    image: dlsms:${DLSMS_VERSION_N5:-${DLSMS_VERSION:-local}}
    environment: {<<: *node-environment, DLSMS_ID: n5}
    volumes: ["n5-data:/data", "./private/node:/etc/dlsms:ro"]
    networks: {cluster: {ipv4_address: 10.190.0.15}, stores: {}}

  # Makes a backup each night, verifies it with a trial restore, and deletes all but the newest backups. It has no
  # profile, because `down` would then leave it running, with n1's volume.
  backup:
    # This is also the name of its folder in S3.
    hostname: compose
    image: dlsms:${DLSMS_VERSION:-local}
    pull_policy: never
    entrypoint: ["/opt/dlsms/bin/nightly", "/backups"]
    user: "10001:10001"
    init: true
    restart: unless-stopped
    stop_grace_period: 5s
    read_only: true
    tmpfs: ["/tmp"]
    cap_drop: ["ALL"]
    security_opt: ["no-new-privileges:true"]
    env_file: *options
    environment:
      DLSMS_NODES: n1:9090,n2:9090,n3:9090,n4:9090,n5:9090
      # n1 writes this token, which is valid on all nodes.
      DLSMS_TOKEN_FILE: /data/operator-token
      BACKUP_AT: ${BACKUP_AT:-03:00}
      BACKUP_COUNT: ${BACKUP_COUNT:-14}
      BACKUP_HOURLY_COUNT: ${BACKUP_HOURLY_COUNT:-0}
    volumes: ["backups:/backups", "n1-data:/data:ro", "./private/node:/etc/dlsms:ro"]
    networks: [cluster]
    healthcheck:
      test: ["CMD", "test", "!", "-e", "/backups/.failed"]
      interval: 60s
      timeout: 3s
      retries: 1
      start_period: 10s
    deploy:
      resources:
        limits:
          cpus: "1"
          memory: ${DLSMS_MEMORY:-1g}
          pids: 256
    logging: *logging

  nginx:
    image: nginx:1.30-alpine
    entrypoint: ["nginx", "-e", "stderr", "-p", "/tmp", "-c", "/etc/nginx/nginx.conf"]
    # The master process runs as root, so that it can read a TLS key that only its owner on the host may read. The
    # workers, which handle all connections, run as nginx's default user without capabilities.
    cap_add: [CHOWN, DAC_OVERRIDE, KILL, SETGID, SETUID]
    restart: unless-stopped
    # A graceful shutdown lets calls in flight finish.
    stop_signal: SIGQUIT
    stop_grace_period: 15s
    read_only: true
    tmpfs: ["/tmp"]
    cap_drop: ["ALL"]
    security_opt: ["no-new-privileges:true"]
    ports:
      - ${FRONT_BIND:-127.0.0.1}:${FRONT_GRPC_PORT:-9090}:9090
      - ${FRONT_BIND:-127.0.0.1}:${FRONT_HTTP_PORT:-8080}:8080
    volumes:
      - ../nginx.conf:/etc/nginx/nginx.conf:ro
      - ./nginx:/etc/nginx/dlsms:ro
      - ./nginx/${FRONT_LISTEN:-listen}-grpc.conf:/etc/nginx/dlsms/listen-grpc.conf:ro
      - ./nginx/${FRONT_LISTEN:-listen}-http.conf:/etc/nginx/dlsms/listen-http.conf:ro
      - ./private/front:/etc/nginx/front:ro
    networks: [cluster]
    # nginx also starts without the nodes, and uses each node as soon as it is up.
    depends_on: [n1, n2, n3, n4, n5]
    healthcheck:
      test: ["CMD-SHELL", "wget -q -O /dev/null http://127.0.0.1:8080/healthz || wget -q -O /dev/null --no-check-certificate https://127.0.0.1:8080/healthz"]
      interval: 10s
      timeout: 6s
      retries: 3
      start_period: 60s
    deploy:
      resources:
        limits:
          cpus: "2"
          # 6,000 live streams over TLS and HTTP/2 took 294 MiB. The rest is for calls and socket buffers.
          memory: 768m
          pids: 64
    logging: *logging

  # Redirects port 80 to HTTPS. It is optional, because `certbot --standalone` needs the port for each renewal.
  redirect:
    profiles: [redirect]
    image: nginx:1.30-alpine
    entrypoint: ["nginx", "-e", "stderr", "-p", "/tmp", "-c", "/etc/nginx/redirect/nginx.conf"]
    user: "65534:65534"
    restart: unless-stopped
    read_only: true
    tmpfs: ["/tmp"]
    cap_drop: ["ALL"]
    security_opt: ["no-new-privileges:true"]
    ports:
      - ${FRONT_BIND:-127.0.0.1}:80:8080
    volumes: ["./redirect:/etc/nginx/redirect:ro"]
    networks: [redirect]
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:8081/"]
      interval: 10s
      timeout: 3s
      retries: 3
      start_period: 30s
    deploy:
      resources:
        limits:
          cpus: "1"
          memory: 64m
          pids: 16
    logging: *logging

  postgres:
    image: postgres:18
    restart: unless-stopped
    # PostgreSQL accepts 100 connections, of which the nodes use at most 20. If it refuses a node, the node's projector
    # is `away` and retries. SIGINT is a fast shutdown: it ends the sessions and flushes all data.
    stop_signal: SIGINT
    stop_grace_period: 60s
    shm_size: 128m
    security_opt: ["no-new-privileges:true"]
    environment:
      POSTGRES_USER: dlsms
      POSTGRES_DB: dlsms
      POSTGRES_PASSWORD_FILE: /run/secrets/postgres_password
    secrets: [postgres_password]
    volumes: ["postgres-data:/var/lib/postgresql"]
    networks: [stores]
    healthcheck:
      # Run a query, because pg_isready succeeds even without the database. Use TCP, because PostgreSQL listens only on
      # its socket during initialization.
      test: ["CMD-SHELL", "PGPASSWORD=$$(cat /run/secrets/postgres_password) psql -XqtA -h 127.0.0.1 -U dlsms -d dlsms -c 'SELECT 1'"]
      interval: 5s
      timeout: 3s
      retries: 6
      start_period: 60s
    deploy:
      resources:
        limits:
          cpus: "2"
          memory: 1g
          pids: 256
    logging: *logging

  redis:
    image: redis:7.4-alpine
    init: true
    entrypoint: ["/bin/sh", "/etc/dlsms/start-redis"]
    user: "999:1000"
    restart: unless-stopped
    stop_grace_period: 10s
    read_only: true
    # The image declares /data as a volume. Without this line, each new container would leave a volume behind.
    tmpfs: ["/tmp", "/data"]
    cap_drop: ["ALL"]
    security_opt: ["no-new-privileges:true"]
    secrets: [redis_password]
    volumes: ["./redis:/etc/dlsms:ro"]
    networks: [stores]
    healthcheck:
      test: ["CMD", "/bin/sh", "/etc/dlsms/redis-healthy"]
      interval: 5s
      timeout: 3s
      retries: 6
      start_period: 30s
    deploy:
      resources:
        limits:
          cpus: "1"
          memory: 256m
          pids: 64
    logging: *logging

  prometheus:
    profiles: [monitoring]
    image: prom/prometheus:v3.13.5
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=30d
      - --storage.tsdb.retention.size=4GB
    restart: unless-stopped
    read_only: true
    cap_drop: ["ALL"]
    security_opt: ["no-new-privileges:true"]
    volumes:
      - ./prometheus:/etc/prometheus:ro
      - prometheus-data:/prometheus
    networks: [cluster, monitoring]
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:9090/-/healthy"]
      interval: 10s
      timeout: 3s
      retries: 3
      start_period: 30s
    deploy:
      resources:
        limits:
          cpus: "1"
          memory: 512m
          pids: 128
    logging: *logging

  grafana:
    profiles: [monitoring]
    image: grafana/grafana:13.2.6
    restart: unless-stopped
    cap_drop: ["ALL"]
    security_opt: ["no-new-privileges:true"]
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/secrets/grafana_password
      # With compression, which Grafana 13 turns on, its memory use keeps growing (grafana/grafana#123017).
      GF_SERVER_ENABLE_GZIP: "false"
      GF_USERS_ALLOW_SIGN_UP: "false"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/dlsms/dashboards/cluster.json
    secrets: [grafana_password]
    ports:
      - 127.0.0.1:${GRAFANA_PORT:-3000}:3000
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro
      - ./grafana/dashboards:/etc/dlsms/dashboards:ro
      - grafana-data:/var/lib/grafana
    networks: [monitoring]
    depends_on: [prometheus]
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:3000/api/health"]
      interval: 10s
      timeout: 3s
      retries: 3
      start_period: 60s
    deploy:
      resources:
        limits:
          cpus: "1"
          memory: 1g
          pids: 256
    logging: *logging

networks:
  # A node listens on all its networks, so any service that shares one can reach its peer port and impersonate a node.
  # These are nginx and Prometheus here, and PostgreSQL and Redis in `stores`. Don't add other services to either.
  #
  # The nodes have fixed addresses, because nginx must start even if a node is down and its name does not resolve. To
  # use another subnet, change it here, above and in compose/nginx.
  cluster:
    ipam:
      config: [{subnet: 10.190.0.0/24}]
  # PostgreSQL and Redis can reach only the nodes, and only the nodes can reach them.
  stores:
    internal: true
  monitoring: {}
  redirect: {}

volumes:
  backups: {}
  n1-data: {}
  n2-data: {}
  n3-data: {}
  n4-data: {}
  n5-data: {}
  postgres-data: {}
  prometheus-data: {}
  grafana-data: {}

secrets:
  staff_password: {file: ./secrets/staff_password}
  postgres_password: {file: ./secrets/postgres_password}
  redis_password: {file: ./secrets/redis_password}
  grafana_password: {file: ./secrets/grafana_password}
