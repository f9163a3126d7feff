name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      tier:
        description: The tier of tests to run
        type: choice
        options: [soak, release, benchmark]
        default: soak

permissions:
  contents: read

jobs:
  # The suites of docs/nightly.md. A suite remembers its violations from one night to the next.
  suites:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        suite: [nightly, boards]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0 # the suite compares revisions
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: published
          key: ${{ matrix.suite }}-${{ github.run_id }}
          restore-keys: ${{ matrix.suite }}-
      - run: if [ -d published ]; then cp -Rp published/. results && rm -r published; fi
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/install etcd faketime
      - run: ./ordeal nightly suites/${{ matrix.suite }}.yaml
      # Also after a violation, which the next night must know.
      - run: ./ordeal results publish published
        if: always()
      - uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        if: always()
        with:
          path: published
          key: ${{ matrix.suite }}-${{ github.run_id }}
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: always()
        with:
          name: ${{ matrix.suite }}
          path: published

  # It is no group of .ci/night, because it needs a registry.
  official-images:
    runs-on: ubuntu-24.04
    timeout-minutes: 50
    strategy:
      fail-fast: false
      matrix:
        image: [postgres, redis, nginx, mysql, rabbitmq, kafka]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/official/run ${{ matrix.image }}
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: failure()
        with:
          name: official-${{ matrix.image }}
          path: results/official/*/results/runs

  groups:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - id: list
        env:
          TIER: ${{ inputs.tier || 'soak' }}
        run: echo "names=$(.ci/night --list "$TIER" | jq -Rnc '[inputs | split(" ")[0]]')" >> "$GITHUB_OUTPUT"

  # A job for each group of the tier. Some install programs with conda, which later runners do not have.
  tests:
    needs: groups
    runs-on: ubuntu-24.04
    timeout-minutes: 130
    strategy:
      fail-fast: false
      matrix:
        group: ${{ fromJSON(needs.groups.outputs.names) }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0 # the group real-upgrades builds an earlier revision
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
      # Ubuntu denies user namespaces, without which the tests of virtual time and of netns are skipped.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # As root, for the tests with loop devices.
      - if: matrix.group != 'cpython'
        run: sudo env PATH="$PATH" JAVA_HOME="$JAVA_HOME" RUSTUP_HOME="$HOME/.rustup" .ci/night ${{ matrix.group }}
      # It needs the Python 3.11 of Debian 12, which Ubuntu does not package. The JDK is copied, because it has a link into /etc.
      - if: matrix.group == 'cpython'
        run: >
          cp -RL "$JAVA_HOME" "$RUNNER_TEMP/jdk" &&
          docker run --rm --init --privileged -v "$PWD:/ordeal" -w /ordeal -v "$RUNNER_TEMP/jdk:/opt/jdk:ro" -e JAVA_HOME=/opt/jdk debian:12
          sh -c 'apt-get update && apt-get install -y --no-install-recommends git netbase procps tzdata
          && git config --global safe.directory /ordeal && .ci/night cpython'
      # The upload fails at a folder that only root can read.
      - run: sudo chown -R "$USER" .
        if: failure()
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: failure()
        with:
          name: reports-${{ matrix.group }}
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports
            results/runs
