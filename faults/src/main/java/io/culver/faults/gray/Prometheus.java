package io.culver.faults.gray;

import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** A real Prometheus with the rules that Culver ships. */
final class Prometheus implements AutoCloseable {
    private final int port = ReservedPort.next();
    private final Process process;

    /** Fails if there is no such program on the path. */
    Prometheus(Path home, Path folder, GrayCluster cluster) throws IOException {
        String targets =
                cluster.metricsAddresses().entrySet().stream()
                        .map(it ->
                                "{targets: ['%s'], labels: {instance: %s}}"
                                        .formatted(it.getValue(), it.getKey()))
                        .collect(Collectors.joining(", "));
        Path config =
                Files.writeString(
                        folder.resolve("prometheus.yml"),
                        """
                        global: {scrape_interval: 15s, evaluation_interval: 15s}
                        rule_files: ['%s']
                        scrape_configs: [{job_name: culver, metrics_path: /prometheus, static_configs: [%s]}]
                        """
                                .formatted(
                                        home.resolve("deploy/prometheus/culver.rules.yml")
                                                .toAbsolutePath(),
                                        targets));
        process =
                new ProcessBuilder(
                                "prometheus",
                                "--config.file=" + config,
                                "--storage.tsdb.path=" + folder.resolve("prometheus"),
                                "--web.listen-address=127.0.0.1:" + port)
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("prometheus.log").toFile())
                        .start();
    }

    /** The names of the alerts that fire. */
    Set<String> firing() throws IOException {
        URL alerts = URI.create("http://127.0.0.1:" + port + "/api/v1/alerts").toURL();
        try (InputStream in = alerts.openConnection(Proxy.NO_PROXY).getInputStream()) {
            return new JsonMapper()
                    .readTree(in.readAllBytes())
                    .at("/data/alerts")
                    .valueStream()
                    .filter(it -> it.path("state").asString().equals("firing"))
                    .map(it -> it.at("/labels/alertname").asString())
                    .collect(Collectors.toSet());
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
