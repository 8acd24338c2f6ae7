name: Vulnerability scan

on:
  pull_request:
    paths: ['**/pom.xml']
  schedule:
    - cron: '43 4 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  scan:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Build the runnable jars, which contain both kernels
        run: |
          ./mvnw -B package -DskipTests -pl store-tools/cli,store-tools/server -am
          mkdir -p target/scan
          cp store-tools/{cli,server}/target/*-runnable.jar target/scan
      - uses: anchore/scan-action@v6
        with:
          path: target/scan
          fail-build: true
          severity-cutoff: medium
          output-format: table
