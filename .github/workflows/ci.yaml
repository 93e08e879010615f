name: CI

on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with: {persist-credentials: false}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25", cache: maven}
      - run: mvn verify -B -ntp

  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v6
        with: {persist-credentials: false}
      - run: .ci/lint

  soak:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 210
    # The tests need root on Debian, network namespaces and containers of their own.
    container:
      image: debian:12
      options: --privileged --init
    steps:
      - name: Install what .ci/set-up expects
        run: |
          apt-get update -q
          apt-get install -y -q --no-install-recommends bzip2 ca-certificates curl git maven python3
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      # The upgrade tests build earlier releases from the history.
      - uses: actions/checkout@v6
        with: {persist-credentials: false, fetch-depth: 0}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25"}
      - name: Put the JDK where .ci/set-up looks for it
        run: ln -s "$JAVA_HOME" /usr/lib/jvm/temurin-25
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - run: .ci/soak
