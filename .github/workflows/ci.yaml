name: CI

on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v6
        with: {persist-credentials: false}
      - name: Compare the tag with the version
        if: github.ref_type == 'tag'
        run: |
          version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml)
          [[ $version != *-SNAPSHOT ]] || { echo "version in pom.xml: $version (expected: ${version%-SNAPSHOT})" && exit 1; }
          [[ $GITHUB_REF_NAME == "v$version" ]] || { echo "tag: $GITHUB_REF_NAME (expected: v$version)" && exit 1; }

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

  full:
    needs: version
    strategy:
      fail-fast: false
      matrix:
        # Every change must pass .ci/run. The soak tests run weekly, on request, and for a tag.
        script: >-
          ${{ fromJSON((github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag')
          && '["run", "soak"]' || '["run"]') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 270
    # The tests need root on Debian, network namespaces and containers of their own.
    container:
      image: debian:12
      options: --privileged --init
      # Podman keeps the tests' images there, and its driver does not work on the container's own overlayfs.
      volumes: [/var/tmp]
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
        run: mkdir -p /usr/lib/jvm && ln -s "$JAVA_HOME" /usr/lib/jvm/temurin-25
      - uses: mamba-org/setup-micromamba@v3
        with: {init-shell: none}
      - run: .ci/${{ matrix.script }}

  packages:
    if: github.ref_type == 'tag'
    needs: [test, lint, full]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with: {persist-credentials: false}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25"}
      - run: docker/package
      - name: Collect the packages, the SBOM and their checksums
        shell: bash
        run: |
          version=${GITHUB_REF_NAME#v}
          mkdir release
          cp docker/target/*.{tar.gz,deb} "docker/target/usher-$version/sbom.cdx.json" release
          cd release
          docker save "usher:$version" | gzip -n >"usher-$version-image.tar.gz"
          sha256sum usher* sbom.cdx.json >SHA256SUMS
      - uses: actions/upload-artifact@v6
        with:
          name: usher-${{ github.ref_name }}
          path: release
          if-no-files-found: error

  # Artifacts expire. This is a job of its own, so that the build runs without the right to write.
  release:
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions: {contents: write}
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v6
        with:
          name: usher-${{ github.ref_name }}
          path: release
      - run: |
          gh release create "$GITHUB_REF_NAME" release/* --verify-tag --title "Usher ${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
