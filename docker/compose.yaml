# A gateway on PostgreSQL, three Directors with sidecars, Prometheus and Grafana. See docs/install/packages.md.
name: usher

x-usher: &usher
  image: usher:${USHER_VERSION:-latest}
  pull_policy: never # made by `docker/package image`
  read_only: true
  tmpfs: ["/tmp:noexec,mode=1777"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges"]

# These steps end by themselves. At later starts they keep what exists.
x-step: &step
  <<: *usher
  entrypoint: [bash, /setup]
  healthcheck: {disable: true}
  environment: {XDG_CONFIG_HOME: /tmp}

x-director: &director
  <<: *usher
  restart: unless-stopped
  healthcheck: {disable: true}

x-sidecar: &sidecar
  command: [sidecar, /var/lib/usher/sidecar.yaml]
  <<: *usher
  restart: unless-stopped
  healthcheck: {disable: true}

services:
  create-secrets:
    <<: *step
    command: [secrets]
    user: "0:0" # to give the new volumes to their users
    cap_add: [CHOWN, DAC_OVERRIDE]
    network_mode: none
    volumes:
      - ./compose/setup:/setup:ro,z
      - gateway-secrets:/secrets/gateway
      - database-secrets:/secrets/database
      - operator-secrets:/secrets/operator
      - prometheus-secrets:/secrets/prometheus
      - sidecar-1:/sidecars/director-1
      - sidecar-2:/sidecars/director-2
      - sidecar-3:/sidecars/director-3

  postgres:
    image: docker.io/library/postgres:17
    restart: unless-stopped
    environment: {POSTGRES_USER: usher, POSTGRES_PASSWORD_FILE: /secrets/password}
    volumes: ["database-secrets:/secrets:ro", "database:/var/lib/postgresql/data"]
    healthcheck:
      test: [CMD, pg_isready, --host=127.0.0.1, --username=usher]
      interval: 2s
      retries: 60
    depends_on:
      create-secrets: {condition: service_completed_successfully}

  gateway:
    <<: *usher
    restart: unless-stopped
    healthcheck: {test: [CMD, /usr/lib/usher/bin/healthcheck], interval: 2s, timeout: 10s, start_period: 3m}
    stop_grace_period: 40s # ready_delay and drain_timeout
    ports:
      - 127.0.0.1:5514:5514
      - 127.0.0.1:5514:5514/udp
      - 127.0.0.1:8080:8080
      - 127.0.0.1:8443:8443
      - 127.0.0.1:8480:8480
    volumes:
      - ./compose/gateway.yaml:/etc/usher/gateway.yaml:ro,z
      - gateway-secrets:/secrets:ro
      - gateway:/var/lib/usher
    depends_on:
      postgres: {condition: service_healthy}

  create-directors:
    <<: *step
    command: [directors]
    volumes:
      - ./compose/setup:/setup:ro,z
      - operator-secrets:/secrets/operator
      - sidecar-1:/sidecars/director-1
      - sidecar-2:/sidecars/director-2
      - sidecar-3:/sidecars/director-3
    depends_on:
      gateway: {condition: service_healthy}

  director-1: {<<: *director, command: [director, director-1, "0.0.0.0:4318", "-", "5514"]}
  director-2: {<<: *director, command: [director, director-2, "0.0.0.0:4318", "-", "5514"]}
  director-3: {<<: *director, command: [director, director-3, "0.0.0.0:4318", "-", "5514"]}

  # A sidecar shares the address of its Director.
  sidecar-1:
    <<: *sidecar
    network_mode: service:director-1
    volumes: ["sidecar-1:/var/lib/usher"]
    depends_on:
      create-directors: {condition: service_completed_successfully}
      director-1: {condition: service_started, restart: true}
  sidecar-2:
    <<: *sidecar
    network_mode: service:director-2
    volumes: ["sidecar-2:/var/lib/usher"]
    depends_on:
      create-directors: {condition: service_completed_successfully}
      director-2: {condition: service_started, restart: true}
  sidecar-3:
    <<: *sidecar
    network_mode: service:director-3
    volumes: ["sidecar-3:/var/lib/usher"]
    depends_on:
      create-directors: {condition: service_completed_successfully}
      director-3: {condition: service_started, restart: true}

  create-cluster:
    <<: *step
    command: [cluster]
    volumes: ["./compose/setup:/setup:ro,z", "operator-secrets:/secrets/operator"]
    depends_on: [sidecar-1, sidecar-2, sidecar-3]

  # The command line, logged in: docker compose run --rm usher get directors
  usher:
    <<: *step
    profiles: [tools]
    volumes: ["./compose/setup:/setup:ro,z", "operator-secrets:/secrets/operator:ro"]

  prometheus:
    image: docker.io/prom/prometheus:v3.13.2
    restart: unless-stopped
    command: [--config.file=/etc/prometheus/prometheus.yaml, --storage.tsdb.path=/prometheus]
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./prometheus/prometheus.yaml:/etc/prometheus/prometheus.yaml:ro,z
      - ./prometheus/alerts.yaml:/etc/prometheus/alerts.yaml:ro,z
      - prometheus-secrets:/secrets:ro
      - prometheus:/prometheus
    depends_on:
      create-cluster: {condition: service_completed_successfully}

  grafana:
    image: docker.io/grafana/grafana:13.2.0
    restart: unless-stopped
    environment: # Everybody may look, and there is no administrator with a known password.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/boards/usher.json
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./compose/grafana-datasources.yaml:/etc/grafana/provisioning/datasources/usher.yaml:ro,z
      - ./compose/grafana-dashboards.yaml:/etc/grafana/provisioning/dashboards/usher.yaml:ro,z
      - ./grafana/usher.json:/etc/grafana/boards/usher.json:ro,z
    depends_on: [prometheus]

volumes:
  database:
  database-secrets:
  gateway:
  gateway-secrets:
  operator-secrets:
  prometheus:
  prometheus-secrets:
  sidecar-1:
  sidecar-2:
  sidecar-3:
