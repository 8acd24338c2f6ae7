name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  linux:
    name: Linux, ${{ matrix.job }}
    strategy:
      fail-fast: false
      matrix:
        job: [lint, default, seeds, simulated, examples, third-party, planted-bugs, model, optimized, reproducible, stress, soak, windows]
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # .ci/run installs Debian's packages, and the disk tests mount loop devices.
    container:
      image: debian:${{ matrix.job == 'windows' && '13' || '12' }} # That job needs Wine 10.
      options: --privileged --init
      volumes:
        - /dev:/dev
    env:
      LANG: C.UTF-8
    defaults:
      run:
        shell: bash
    steps:
      - name: Install the programs that .ci/run expects
        run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates curl e2fsprogs gcc git iproute2 \
            libc6-dev libatomic1 openssl perl procps python3 systemd unzip
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # The upgrade test builds the latest release.
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: .ci/run --strict ${{ matrix.job }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.job }}
          path: |
            **/target/*-reports
            target/ci/*/*.log

  # The jobs of .ci/run need Linux, so the other systems run the default build.
  verify:
    name: ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: ./mvnw -B verify
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.os }}
          path: '**/target/*-reports'
