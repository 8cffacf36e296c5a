# Prepares a machine for .ci/run, which has all the steps.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

# A new push to a pull request cancels its earlier run. Each push to main is tested.
concurrency:
  group: ci-${{ github.event_name }}-${{ github.event.pull_request.number || github.sha }}
  cancel-in-progress: true

jobs:
  run:
    runs-on: ubuntu-24.04
    # A push or a pull request takes one shard of the proofs. The nightly run takes all, and so does one that you start.
    timeout-minutes: ${{ (github.event_name == 'push' || github.event_name == 'pull_request') && 90 || 240 }}
    container:
      image: debian:12
      # Tests mount file systems, and kill processes whose children someone must reap.
      options: --privileged --init
    steps:
      # Before the checkout, which has no history without Git. The JDK 17 runs Cassandra.
      - name: Install what .ci/programs.sh expects
        env:
          DEBIAN_FRONTEND: noninteractive
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends bzip2 ca-certificates curl git openjdk-17-jdk-headless unzip
          git config --system --add safe.directory "$GITHUB_WORKSPACE"

      # The tests of upgrades build earlier versions from the history.
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false

      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25

      # For the programs that Debian 12 lacks.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba

      - name: Run .ci/run
        env:
          PROOFS: ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'all' || '' }}
          # The runner offers its Docker engine to the container. Cassandra is to run as a process instead.
          MAVEN_ARGS: -Dculver.cassandra.image=none
        # The runner sets another HOME than the one that Java finds for root.
        run: HOME=/root .ci/run ${PROOFS:+"$PROOFS"}

      - if: always()
        uses: actions/upload-artifact@v6
        with:
          name: reports
          include-hidden-files: true
          path: |
            target/reports
            .ci/passed
