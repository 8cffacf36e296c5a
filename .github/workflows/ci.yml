# Prepares machines for .ci/run and .ci/docker, which have all the steps.
# A push to main and a pull request get the job "tiers". All other runs are full: each night, by hand, and for a release.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

# A new push to a pull request cancels its earlier run. Each push to main is tested, also if a tag has the same commit.
concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}-${{ github.event.pull_request.number || github.sha }}
  cancel-in-progress: true

jobs:
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      # For a release, the event is that of the calling workflow: the push of a tag.
      full: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag' }}
      jobs: ${{ steps.list.outputs.jobs }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - id: list
        run: |
          jobs=$(.ci/jobs)
          echo "jobs=$jobs" >>"$GITHUB_OUTPUT"

  run:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        job: ${{ fromJSON(needs.plan.outputs.full == 'true' && needs.plan.outputs.jobs || '["tiers"]') }}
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
          SHARD: ${{ matrix.job != 'tiers' && matrix.job || '' }}
          # The runner offers its Docker engine to the container. Cassandra is to run as a process instead.
          MAVEN_ARGS: -Dculver.cassandra.image=none
        # The runner sets another HOME than the one that Java finds for root.
        run: HOME=/root .ci/run ${SHARD:+"$SHARD"}

      - if: always()
        uses: actions/upload-artifact@v6
        with:
          name: reports-${{ matrix.job }}
          include-hidden-files: true
          path: |
            target/reports
            .ci/passed

  # On the runner itself: from a container, the test could not reach the port that Docker publishes on loopback.
  docker:
    needs: plan
    if: needs.plan.outputs.full == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/docker
      - if: always()
        uses: actions/upload-artifact@v6
        with:
          name: reports-docker
          path: target/reports
