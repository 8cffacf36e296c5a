package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Culver;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * Runs the chart's check for each example and each role, with the variables and files that its
 * container gets.
 */
@Tag("slow")
class ChartHookTest {
    private static final String PRODUCTION = "examples/production.yaml";

    @TempDir private Path folder;

    /** The other files are objects for kubectl. */
    static List<String> examples() throws IOException {
        List<String> options = new ArrayList<>(List.of("--set trial=true"));
        try (Stream<Path> files =
                Files.list(SourceTree.here().root().resolve("deploy/k8s/examples"))) {
            for (Path file : files.sorted().toList()) {
                if (!Files.readString(file).contains("\nkind: ")) {
                    options.add("-f " + PRODUCTION + " -f examples/" + file.getFileName());
                }
            }
        }
        assertTrue(options.size() > 3, options::toString);
        return options;
    }

    @Proof
    @ParameterizedTest
    @MethodSource("examples")
    void passes(String options) throws IOException, InterruptedException {
        JsonNode pod = pod(options);
        assertEquals(5, pod.path("containers").size());
        for (JsonNode container : pod.path("containers")) {
            String output = check(0, pod, container);
            assertTrue(output.contains("the configuration can be used"), output);
        }
    }

    @Test
    void failsForAWrongSetting() throws IOException, InterruptedException {
        JsonNode pod = pod("-f " + PRODUCTION + " --set config.mailbox.retention=long");
        assertTrue(
                check(1, pod, pod.path("containers").get(3)).contains("culver.mailbox.retention"));
    }

    private static JsonNode pod(String options) throws IOException, InterruptedException {
        return ChartTest.at(ChartTest.chart(options), "Job culver-check", "/spec/template/spec");
    }

    /** A directory stands for the container's root. */
    private String check(int exit, JsonNode pod, JsonNode container)
            throws IOException, InterruptedException {
        String role = container.path("name").asString();
        Path root = folder.resolve(role);
        Files.createDirectories(root.resolve("tmp"));
        for (JsonNode mount : container.path("volumeMounts")) {
            JsonNode volume =
                    pod.path("volumes")
                            .valueStream()
                            .filter(it -> it.path("name").equals(mount.path("name")))
                            .findFirst()
                            .orElseThrow();
            fill(
                    Files.createDirectories(Path.of(root + mount.path("mountPath").asString())),
                    volume,
                    container);
        }
        var script = new StringBuilder("cd %s\nPATH=%s:$PATH\n".formatted(root, program()));
        for (JsonNode variable : container.path("env")) {
            String name = variable.path("name").asString();
            String value = variable.path("value").asString(role + "-0");
            script.append(
                    "export %s='%s'\n"
                            .formatted(
                                    name,
                                    name.equals("CONFIG")
                                            ? config(value, root)
                                            : moved(value, root)));
        }
        script.append(moved(container.at("/command/2").asString(), root));
        return ChartTest.run(exit, "sh " + Files.writeString(root.resolve("script"), script));
    }

    private static String config(String encoded, Path root) {
        String text = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
        return Base64.getEncoder()
                .encodeToString(moved(text, root).getBytes(StandardCharsets.UTF_8));
    }

    /** Cassandra is at a port that nobody listens on. */
    private static String moved(String text, Path root) {
        return text.replaceAll("/tmp/|/etc/culver/", root + "$0")
                .replaceAll("[-.\\w]+:9042", "127.0.0.1:" + ReservedPort.next());
    }

    /**
     * The secrets as the manual has the operator create them. Those of cert-manager do not exist
     * before the first install.
     */
    private void fill(Path directory, JsonNode volume, JsonNode container)
            throws IOException, InterruptedException {
        String role = container.path("name").asString();
        Path certificates = folder.resolve("certificates");
        if (Files.notExists(certificates)) {
            ChartTest.run(0, program() + "/culver certificates " + certificates);
        }
        String authority = Files.readString(certificates.resolve("authority.pem"));
        String key = "A".repeat(43) + "=";
        Map<String, String> files = Map.of();
        String secret = volume.at("/secret/secretName").asString("");
        if (secret.equals("mailbox")) {
            files =
                    Map.of(
                            "credential-keys",
                            key,
                            "cassandra-password",
                            "secret",
                            "cassandra-authority.pem",
                            authority,
                            "access-key",
                            "access",
                            "secret-key",
                            "secret",
                            "password",
                            "secret");
        } else if (secret.equals("culver-trial")
                && !volume.path("name").asString().equals("trial")) {
            Path own = certificates.resolve(role);
            files =
                    Map.of(
                            "credential-keys",
                            key,
                            "ca.crt",
                            authority,
                            "tls.crt",
                            Files.readString(own.resolve("certificate.pem")),
                            "tls.key",
                            Files.readString(own.resolve("key.pem")));
        } else if (volume.has("projected")) {
            files = Map.of(volume.findPath("path").asString(), "token");
        }
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
    }

    /** Returns the directory of a program {@code culver} that runs the classes under test. */
    private Path program() throws IOException {
        Path bin = Files.createDirectories(folder.resolve("bin"));
        String script =
                "#!/bin/sh\nexec %s/bin/java --enable-native-access=ALL-UNNAMED -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '%s' %s \"$@\"\n"
                        .formatted(
                                System.getProperty("java.home"),
                                System.getProperty("java.class.path"),
                                Culver.class.getName());
        assertTrue(Files.writeString(bin.resolve("culver"), script).toFile().setExecutable(true));
        return bin;
    }
}
