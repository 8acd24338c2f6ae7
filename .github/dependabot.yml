version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: daily
    # The libraries that we bundle. Many others are old on purpose, to test compatibility.
    allow:
      - dependency-name: com.alipay.sofa:hessian
      - dependency-name: com.alipay.sofa:jraft-core
      - dependency-name: com.github.ben-manes.caffeine:caffeine
      - dependency-name: com.google.api.grpc:*
      - dependency-name: com.google.code.gson:gson
      - dependency-name: com.google.errorprone:error_prone_annotations
      - dependency-name: com.google.guava:guava
      - dependency-name: com.google.protobuf:*
      - dependency-name: com.lmax:disruptor
      - dependency-name: com.password4j:password4j
      - dependency-name: commons-io:commons-io
      - dependency-name: info.picocli:picocli
      - dependency-name: io.dropwizard.metrics:metrics-core
      - dependency-name: io.grpc:*
      - dependency-name: io.netty:*
      - dependency-name: org.apache.commons:commons-lang3
      - dependency-name: org.jctools:*
      - dependency-name: org.rocksdb:rocksdbjni
      - dependency-name: org.slf4j:*
      - dependency-name: org.yaml:snakeyaml
      - dependency-name: tools.jackson.core:*
    exclude-paths:
      - build/it/** # Applications with old libraries of their own.
    ignore:
      # It defines the files on disk, which the previous release must still open.
      - dependency-name: org.rocksdb:rocksdbjni
        update-types: [version-update:semver-major]
    groups:
      # A new gRPC often requires new versions of the others.
      grpc:
        patterns: ['io.grpc:*', 'io.netty:*', 'com.google.*']

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
