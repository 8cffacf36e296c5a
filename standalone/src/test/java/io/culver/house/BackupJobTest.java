package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import io.culver.standalone.command.BackupCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The CronJob for backups fits the production overlay and the command. */
@Tag("slow")
class BackupJobTest {
    @TempDir private Path folder;
    private final List<JsonNode> manifests = new ArrayList<>();

    @BeforeEach
    void render() throws IOException, InterruptedException {
        PathUtils.copyDirectory(SourceTree.here().root().resolve("deploy/k8s"), folder);
        Path overlay = folder.resolve("overlays/production");
        Path file = overlay.resolve("kustomization.yaml");
        Map<String, Object> fields = new Yaml().load(Files.readString(file));
        fields.put("components", List.of("../../components/backup"));
        Files.writeString(file, new Yaml().dump(fields));
        Process kubectl;
        try {
            kubectl =
                    new ProcessBuilder("kubectl", "kustomize", overlay.toString())
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start();
        } catch (IOException _) {
            kubectl = abort("kubectl is not installed");
        }
        new Yaml()
                .loadAll(kubectl.getInputStream())
                .forEach(it -> manifests.add(JsonMapper.shared().valueToTree(it)));
        assertEquals(0, kubectl.waitFor());
    }

    private JsonNode manifest(String kind, String name) {
        return find(
                manifests.stream().filter(it -> it.path("kind").asString().equals(kind)).toList(),
                "/metadata/name",
                name);
    }

    private static JsonNode find(Iterable<JsonNode> all, String field, String value) {
        for (JsonNode it : all) {
            if (it.at(field).asString().equals(value)) {
                return it;
            }
        }
        throw new AssertionError("none has " + field + " " + value);
    }

    private JsonNode pod(String field) {
        return manifest("CronJob", "backup").at("/spec/jobTemplate/spec/template" + field);
    }

    private JsonNode volumeOf(Path file) {
        JsonNode mount =
                find(
                        pod("/spec/containers/0/volumeMounts"),
                        "/mountPath",
                        String.valueOf(file.getParent()));
        return find(pod("/spec/volumes"), "/name", mount.path("name").asString());
    }

    private String content(Path file) {
        JsonNode map = manifest("ConfigMap", volumeOf(file).at("/configMap/name").asString());
        return map.requiredAt("/data/" + file.getFileName()).asString();
    }

    @Test
    void theCommandAcceptsItsArgumentsAndFindsItsFiles() {
        var command =
                new CommandLine(new BackupCommand())
                        .parseArgs(
                                pod("/spec/containers/0/args")
                                        .valueStream()
                                        .skip(1)
                                        .map(JsonNode::asString)
                                        .toArray(String[]::new));
        assertTrue(
                content(command.matchedOptionValue("config", folder)).contains("contact-points"));
        assertTrue(
                volumeOf(command.matchedPositionalValue(0, folder)).has("persistentVolumeClaim"));
        String script = content(Path.of(command.matchedOptionValue("on", "").split(" ", -1)[1]));
        assertTrue(script.contains("/tools/kubectl"));
        assertEquals(
                pod("/spec/initContainers/0/volumeMounts/0/name"),
                volumeOf(Path.of("/tools/kubectl")).path("name"));
        Pattern.compile("\\$([A-Z_]+)")
                .matcher(script)
                .results()
                .forEach(it -> find(pod("/spec/containers/0/env"), "/name", it.group(1)));
    }

    @Test
    void itReachesCassandraAsMailboxPodsDo() {
        JsonNode mailbox = manifest("Deployment", "mailbox").at("/spec/template/spec/containers/0");
        assertEquals(mailbox.path("image"), pod("/spec/containers/0/image"));
        for (JsonNode variable : mailbox.path("env")) {
            String name = variable.path("name").asString();
            if (name.matches("CULVER_(STORE|CASSANDRA_.*)")) {
                assertEquals(variable, find(pod("/spec/containers/0/env"), "/name", name));
                Path file = Path.of(variable.path("value").asString());
                if (file.isAbsolute()) {
                    var _ =
                            find(
                                    volumeOf(file).at("/secret/items"),
                                    "/path",
                                    String.valueOf(file.getFileName()));
                }
            }
        }
        JsonNode policy = manifest("NetworkPolicy", "backup").path("spec");
        assertTrue(
                pod("/metadata/labels")
                        .properties()
                        .containsAll(policy.at("/podSelector/matchLabels").properties()));
        assertEquals(
                find(pod("/spec/containers/0/env"), "/name", "CASSANDRA_NAMESPACE").path("value"),
                find(policy.path("egress"), "/ports/0/port", "9042")
                        .findValue("kubernetes.io/metadata.name"));
    }
}
