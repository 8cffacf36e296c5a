# The load test, on the image of the same version. In the root of the project, after that image is built:
#   docker build -f deploy/image/load.Dockerfile --build-arg CULVER=culver:VERSION -t culver-load:VERSION .
ARG CULVER=culver:0.8.0
FROM $CULVER
COPY perf/target/culver-perf.jar perf/target/lib/ /opt/culver-load/
ENTRYPOINT ["/opt/culver/runtime/bin/java", "-XX:MaxRAMPercentage=70", "--enable-native-access=ALL-UNNAMED", \
    "-cp", "/opt/culver-load/*", "io.culver.perf.remote.RemoteProgram"]
CMD ["--help"]
