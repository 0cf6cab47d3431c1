name: Build

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - run: mvn -B verify -Plint
      - name: Build and start the images
        run: |
          docker build -f ops/container/worker.Dockerfile -t lanekeeper/worker worker/target
          docker build -f ops/container/producer-tool.Dockerfile -t lanekeeper/producer-tool producer-tool/target
          docker run --rm --read-only --tmpfs /tmp lanekeeper/worker --version
          docker run --rm --read-only --tmpfs /tmp lanekeeper/producer-tool --version
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-logs-verify
          path: "**/target/*-reports/"

  ci:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: [main, rest]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/run ${{ matrix.part }}
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-logs-${{ matrix.part }}
          path: "**/target/*-reports*/"

  long:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0 # SideBySideIT builds the last release.
      - uses: ./.github/actions/toolchain
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/install "$RUNNER_TEMP/tools"
      # The package starts a server on port 9090, which ComposeIT needs.
      - run: sudo systemctl stop prometheus
      - run: sudo apt-get install -qy faketime galera-4 mariadb-server rsync
      # Ubuntu restricts the user namespaces that ClusterIT needs.
      - run: PATH="$PATH:$RUNNER_TEMP/tools/bin" mvn -B verify -Pci,long -Dcluster.skip
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-logs-long
          path: "**/target/*-reports*/"

  release:
    if: github.event_name == 'push' && github.ref_type == 'tag'
    needs: [verify, ci]
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Without a cache, so that no other run can affect the downloads.
      - uses: ./.github/actions/toolchain
        with:
          cache: ""
      - run: mvn -B -Dquick -Plint package -pl worker,producer-tool -am
      - name: Attach the downloads to a release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          mkdir downloads
          cp worker/target/worker.{jar,cdx.json} producer-tool/target/producer-tool.{jar,cdx.json} downloads
          (cd downloads && sha256sum -- *.jar *.json >SHA256SUMS)
          gh release create "$GITHUB_REF_NAME" downloads/* --verify-tag --title "Lanekeeper ${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
