# Prepares a machine for .ci/run, which has all the steps.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

# A new push to a pull request cancels its earlier run. Each push to main is tested.
concurrency:
  group: ci-${{ github.event.pull_request.number || github.sha }}
  cancel-in-progress: true

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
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
          apt-get install -y -qq --no-install-recommends \
            ca-certificates curl e2fsprogs exfat-fuse exfatprogs gcc git iproute2 iptables libc6-dev \
            openjdk-17-jdk-headless openssl procps python3 python3-venv unzip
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

      # The dependencies of jmap-jam ask for Node.js 20, and Debian 12 has 18.
      - uses: actions/setup-node@v6
        with:
          node-version: 20

      - name: Run .ci/run
        env:
          # Empty for a push.
          CULVER_CI_BASE: ${{ github.event.pull_request.base.sha }}
          # The runner offers its Docker engine to the container. Cassandra is to run as a process instead.
          MAVEN_ARGS: -Dculver.cassandra.image=none
        # The runner sets another HOME than the one that Java finds for root.
        run: HOME=/root .ci/run

      - if: always()
        uses: actions/upload-artifact@v6
        with:
          name: reports
          path: target/reports
