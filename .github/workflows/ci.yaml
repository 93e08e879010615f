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
      # The upgrade tests build the previous release from the history.
      - uses: actions/checkout@v6
        with: {persist-credentials: false, fetch-depth: 0}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25"}
      - name: Put the JDK where .ci/set-up looks for it
        run: mkdir -p /usr/lib/jvm && ln -s "$JAVA_HOME" /usr/lib/jvm/temurin-25
      - uses: mamba-org/setup-micromamba@v3
        with: {init-shell: none}
      - run: .ci/${{ matrix.script }}

  # The packages hold the Java runtime of the machine that builds them, so each processor type has a runner of its own.
  packages:
    if: github.ref_type == 'tag'
    needs: [test, lint, full]
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with: {persist-credentials: false}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25"}
      - run: docker/package
      - name: See a gateway of the image get ready
        shell: bash
        run: |
          docker run --detach --name gateway "usher:${GITHUB_REF_NAME#v}" gateway --listen :4318 --to 127.0.0.1:4319
          trap 'docker logs gateway; docker rm --force gateway' EXIT
          timeout 120 bash -c 'until docker exec gateway /usr/lib/usher/bin/healthcheck | grep " 200"; do sleep 1; done'
      - name: Collect the packages, the image and the SBOM
        shell: bash
        env:
          ARCHITECTURE: ${{ matrix.architecture }}
        run: |
          version=${GITHUB_REF_NAME#v}
          # The files for x86_64 have no suffix, so that the addresses of their downloads stay as they were.
          suffix=-$ARCHITECTURE
          [[ $ARCHITECTURE != amd64 ]] || suffix=
          mkdir release
          cp docker/target/*.{tar.gz,deb} release
          cp "docker/target/usher-$version/sbom.cdx.json" "release/sbom$suffix.cdx.json"
          docker save "usher:$version" | gzip -n >"release/usher-$version-image$suffix.tar.gz"
      - uses: actions/upload-artifact@v6
        with:
          name: packages-${{ matrix.architecture }}
          path: release
          if-no-files-found: error

  # Pushes the image and the chart to GitHub's registry, under the name of this repository.
  # This job and the next are separate from the build, so that the build runs without the right to write.
  registry:
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions: {contents: read, packages: write}
    defaults:
      run: {shell: bash}
    outputs:
      image: ${{ steps.names.outputs.image }}
      charts: ${{ steps.names.outputs.charts }}
    steps:
      - uses: actions/checkout@v6
        with: {persist-credentials: false}
      - uses: actions/download-artifact@v6
        with: {pattern: packages-*, merge-multiple: true, path: release}
      - name: Name the image and the charts, in the lower case that a registry needs
        id: names
        run: |
          echo "image=ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}" >>"$GITHUB_OUTPUT"
          echo "charts=oci://ghcr.io/${GITHUB_REPOSITORY,,}/charts" >>"$GITHUB_OUTPUT"
      - name: Log in
        env:
          TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
      - name: Push both images, and the tag that leads to either of them
        env:
          IMAGE: ${{ steps.names.outputs.image }}
        run: |
          version=${GITHUB_REF_NAME#v}
          images=()
          for archive in "release/usher-$version"-image*.tar.gz; do
            docker load --input "$archive"
            image=$IMAGE-$(docker image inspect --format '{{.Architecture}}' "usher:$version")
            docker tag "usher:$version" "$image"
            docker push "$image"
            images+=("$image")
          done
          docker buildx imagetools create --tag "$IMAGE" "${images[@]}"
      - name: Push the chart, with that image as its default
        env:
          IMAGE: ${{ steps.names.outputs.image }}
          CHARTS: ${{ steps.names.outputs.charts }}
        run: |
          version=${GITHUB_REF_NAME#v}
          sed -i "s|^image: \"\"$|image: \"$IMAGE\"|" docker/kubernetes/chart/values.yaml
          helm package docker/kubernetes/chart --version "$version" --app-version "$version"
          helm template usher "usher-$version.tgz" | grep -F "image: \"$IMAGE\""
          helm push "usher-$version.tgz" "$CHARTS"

  # Artifacts expire, so a release keeps the files.
  release:
    needs: registry
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions: {contents: write}
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
      IMAGE: ${{ needs.registry.outputs.image }}
      CHARTS: ${{ needs.registry.outputs.charts }}
    steps:
      - uses: actions/download-artifact@v6
        with: {pattern: packages-*, merge-multiple: true, path: release}
      - run: sha256sum usher* sbom* >SHA256SUMS
        working-directory: release
      - run: |
          version=${GITHUB_REF_NAME#v}
          gh release create "$GITHUB_REF_NAME" release/* --verify-tag --title "Usher $version" --notes-file - <<EOF
          See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md).

          - The image for x86_64 and arm64: \`$IMAGE\`
          - The Helm chart: \`$CHARTS/usher --version $version\`
          EOF
