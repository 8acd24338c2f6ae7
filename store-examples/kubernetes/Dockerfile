# The image of the example, built from the root of the project by
#
#   ./mvnw -q -pl store-examples/kubernetes -am package -DskipTests
#   docker build -t orders store-examples/kubernetes

FROM eclipse-temurin:25 AS java
RUN jlink --add-modules java.base,java.logging,java.management,java.naming,jdk.httpserver,jdk.naming.dns,jdk.unsupported --strip-debug --no-header-files --no-man-pages --output /java

FROM debian:stable-slim
COPY --from=java /java /java
COPY target/jars target/store-example-kubernetes-*.jar /app/
RUN install -d -o 10001 -g 10001 /data
USER 10001:10001
EXPOSE 7400 8080
ENTRYPOINT ["/java/bin/java", "--enable-native-access=ALL-UNNAMED", "-cp", "/app/*", "io.replistore.examples.kubernetes.OrderService"]
