# The image of the example, built from the root of the project by
#
#   ./mvnw -q -pl store-examples/kubernetes -am package -DskipTests
#   docker build -t orders store-examples/kubernetes

FROM eclipse-temurin:25 AS java
RUN jlink --add-modules java.base,java.logging,java.management,java.naming,jdk.httpserver,jdk.naming.dns,jdk.unsupported --strip-debug --no-header-files --no-man-pages --output /java

FROM debian:stable-slim
COPY --from=java /java /java
COPY target/jars target/store-example-kubernetes-*.jar /app/
# An AOT cache for a faster start. It needs the jars in a fixed order, which -cp /app/* does not give.
RUN echo "--enable-native-access=ALL-UNNAMED -cp $(ls /app/*.jar | paste -s -d :)" >/app/options \
  && /java/bin/java @/app/options -XX:AOTCacheOutput=/app/orders.aot \
    -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTRecordTraining \
    io.replistore.examples.kubernetes.Training \
  && rm -rf /tmp/*
RUN install -d -o 10001 -g 10001 /data
USER 10001:10001
EXPOSE 7400 8080
ENTRYPOINT ["/java/bin/java", "@/app/options", "-XX:AOTCache=/app/orders.aot", "-Xlog:aot*=off,cds*=off", "io.replistore.examples.kubernetes.OrderService"]
