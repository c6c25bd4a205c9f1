name: build

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: build-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  changed:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with: { fetch-depth: 2 } # the merge commit, and its parent on the target branch
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 17, cache: maven }
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: ${{ runner.temp }}/bin/micromamba
          init-shell: none
      - run: PATH="$PATH:$RUNNER_TEMP/bin" .ci/run changed HEAD^

  verify:
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 17, cache: maven }
      - run: .ci/run verify

  # The other parts of .ci/run, each on a machine of its own. nightly.yml runs the remaining tests.
  part:
    if: github.event_name == 'push'
    strategy:
      fail-fast: false
      matrix:
        part: [process, cluster, browser, clickhouse, release, sources]
    name: ${{ matrix.part }}
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 17, cache: maven }
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: ${{ runner.temp }}/bin/micromamba
          init-shell: none
      - run: PATH="$PATH:$RUNNER_TEMP/bin" .ci/run default ${{ matrix.part }}

  # The README's two commands on the other platforms, with the slow tests.
  commands:
    if: github.event_name == 'push'
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-latest, java: 25 }
          - { os: macos-latest, java: 17 }
          - { os: windows-latest, java: 17 }
    name: ${{ matrix.os }}, Java ${{ matrix.java }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven

      - if: runner.os != 'Windows'
        run: ./meshspan demo --for 60s > demo.log
      - if: runner.os == 'Windows'
        shell: cmd
        run: meshspan demo --for 60s > demo.log
      - name: All nodes were up
        if: always()
        shell: bash
        run: |
          cat demo.log
          grep -q '5/5 nodes up' demo.log

      - if: runner.os != 'Windows'
        run: ./mvnw --batch-mode --no-transfer-progress verify -Pfull
      - if: runner.os == 'Windows'
        shell: cmd
        run: mvnw --batch-mode --no-transfer-progress verify -Pfull
