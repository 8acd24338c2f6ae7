version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: daily
    exclude-paths:
      - build/it/** # Applications with old libraries of their own.
    ignore:
      # It defines the files on disk, which the previous release must still open.
      - dependency-name: org.rocksdb:rocksdbjni
        update-types: [version-update:semver-major]
      # Version 4 encodes values differently.
      - dependency-name: com.alipay.sofa:hessian
        update-types: [version-update:semver-major]
    groups:
      # A new gRPC often requires new versions of the others.
      grpc:
        patterns: ['io.grpc:*', 'io.netty:*', 'com.google.*']

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
