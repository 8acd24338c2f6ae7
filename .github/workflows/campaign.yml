name: Nightly campaign

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  campaign:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # Starts at a random seed. A failure prints the command that repeats it.
      - run: .ci/campaign 120
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: campaign
          path: |
            target/campaign
            store-integrations/simulator/target/surefire-reports

  scheduled-jobs:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # Starts at a random seed.
      - run: >-
          ./mvnw -B -pl store-integrations/spring-boot-starter -am test -Dtest=JobCampaignTest
          -Dsurefire.failIfNoSpecifiedTests=false -Dreplistore.minutes=30

  soak:
    runs-on: ubuntu-latest
    timeout-minutes: 280
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      # Long enough to judge the disk, which grows until the first hour of history is compacted.
      - run: sudo env "JAVA_HOME=$JAVA_HOME" .ci/soak 240
      - if: always()
        run: mkdir soak && cp store-examples/orders/target/soak/{*.log,report.txt,plot.svg} soak
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: soak
          path: soak

  planted-bugs:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/planted-bugs
