name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # The suites of docs/nightly.md. A suite remembers its violations from one night to the next.
  suites:
    runs-on: ubuntu-latest
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        suite: [nightly, boards]
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          fetch-depth: 0 # the suite compares revisions
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/cache/restore@a7833574556fa59680c1b7cb190c1735db73ebf0 # v5.0.0
        with:
          path: results
          key: ${{ matrix.suite }}-${{ github.run_id }}
          restore-keys: ${{ matrix.suite }}-
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends libfaketime etcd-server
      - run: ./ordeal nightly suites/${{ matrix.suite }}.yaml
        # A bug that a board misses is a finding about Ordeal, and the summary has it.
        continue-on-error: ${{ matrix.suite == 'boards' }}
      # Also after a violation, which the next night must know.
      - uses: actions/cache/save@a7833574556fa59680c1b7cb190c1735db73ebf0 # v5.0.0
        if: always()
        with:
          path: results
          key: ${{ matrix.suite }}-${{ github.run_id }}
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        if: always()
        with:
          name: ${{ matrix.suite }}
          path: results

  # Every test, those that are too long for a landing too. The runner has Python, Node and Go for the examples in these languages.
  tests:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends libfaketime etcd-server
      - run: mvn -B -ntp verify -Pnightly,spark
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        if: failure()
        with:
          name: test-reports
          path: |
            */target/surefire-reports
            */target/failsafe-reports

  # What others get: the libraries from an empty repository, with each JUnit, and the program where nothing else of it is.
  outside:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/outside 5.10.3 5.14.4 6.1.3

  # The judge's engines against brute force: ten million random histories, and every register history of five operations.
  judge:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mvn -B -ntp -pl proofs -am verify -Dordeal.nightly=true
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        if: failure()
        with:
          name: judge-reports
          path: "*/target/surefire-reports"
