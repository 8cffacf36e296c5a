package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import io.culver.standalone.config.ConfigFile;
import io.culver.standalone.config.Settings;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;

/** What the Helm chart renders. {@code deploy/k8s/proof} runs it in a cluster. */
@Tag("slow")
class ChartTest {
    private static final Path MANIFESTS = SourceTree.here().root().resolve("deploy/k8s");
    private static final String TRIAL = "--set trial=true";
    private static final String PRODUCTION = "-f examples/production.yaml";
    private static final String FEATURES = PRODUCTION + " -f examples/features.yaml";
    private static final List<String> WORKLOADS =
            List.of(
                    "Deployment frontend-http",
                    "Deployment frontend-imap",
                    "Deployment lmtp",
                    "Deployment mailbox",
                    "StatefulSet search");

    @TempDir private Path folder;

    static String run(int exit, String line) throws IOException, InterruptedException {
        Process shell =
                new ProcessBuilder("sh", "-c", line)
                        .directory(MANIFESTS.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (shell.waitFor() == 127) {
            abort("a program is not installed: " + output);
        }
        assertEquals(exit, shell.exitValue(), output);
        return output;
    }

    /** By kind and name. */
    private static Map<String, JsonNode> objects(String command)
            throws IOException, InterruptedException {
        Map<String, JsonNode> all = new TreeMap<>();
        for (Object manifest : new Yaml().loadAll(run(0, command))) {
            JsonNode it = ManifestsTest.STRICT.valueToTree(manifest);
            assertNull(
                    all.put(
                            it.path("kind").asString() + " " + it.at("/metadata/name").asString(),
                            it));
        }
        return all;
    }

    static Map<String, JsonNode> chart(String options) throws IOException, InterruptedException {
        return objects("helm template chart " + options);
    }

    static JsonNode at(Map<String, JsonNode> objects, String name, String field) {
        return Objects.requireNonNull(objects.get(name), name).at(field);
    }

    private static Map<String, Object> keys(Map<String, JsonNode> objects, String workload) {
        return ManifestsTest.keys(
                ManifestsTest.STRICT.convertValue(
                        at(objects, workload, "/spec/template"), PodTemplateSpec.class));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                TRIAL,
                PRODUCTION,
                FEATURES + " --set load.parts=2,all.maxReplicas=9",
                FEATURES + " --set restore=/backup/culver",
                FEATURES
                        + " --set encryption=true,restore=/backup/old,restoreKeysFrom=/backup/culver",
                FEATURES + " --set encryption=true,recoverKey.name=--all",
                FEATURES + " -f examples/bucket-role.yaml --set restoreAccount.name=ada"
            })
    void rendersTheSameKnownFieldsEachTimeAndOwnsNoKey(String options)
            throws IOException, InterruptedException {
        run(0, "helm lint --strict chart " + options);
        Map<String, JsonNode> objects = chart(options);
        assertEquals(objects, chart(options));
        objects.forEach((name, it) -> {
            assertFalse(name.matches("(Namespace|Secret|Cluster\\w+) .*"), name);
            if (!name.matches("(PodMonitor|PrometheusRule) .*")) {
                assertNotNull(ManifestsTest.STRICT.convertValue(it, KubernetesResource.class));
            }
        });
        Path file =
                Files.writeString(
                        folder.resolve("culver.yml"),
                        at(objects, "ConfigMap culver", "/data/culver.yml").asString());
        for (String workload : WORKLOADS) {
            Map<String, Object> values = new HashMap<>(ConfigFile.read(file));
            values.putAll(keys(objects, workload));
            try (Settings settings = Settings.of(values)) {
                settings.readAll();
                assertEquals(
                        options.equals(TRIAL) ? 1 : 3, settings.cassandra().replicationFactor());
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    mailbox.replica=3                     | replica
                    mailbox.maxReplicas=2                 | mailbox.maxReplicas
                    monitoring=yes                        | monitoring
                    trial=true                            | trial=true is refused
                    config.cassandra.replication-factor=1 | replication-factor
                    config.cassandra.contact-points=      | contact-points is missing
                    config.store=memory                   | config.store
                    config.imap.port=143                  | config.imap.port
                    bucket.name=mail                      | bucket.endpoint is missing
                    restore=/backup/culver                | backup.claim is missing
                    restoreAccount.name=ada               | backup.claim is missing
                    restoreKeysFrom=/backup/culver        | restore is missing
                    recoverKey.name=ada                   | backup.claim is missing
                    config.objects.role=arn               | sts-endpoint is missing
                    """)
    void refusesByName(String value, String name) throws IOException, InterruptedException {
        String refusal = run(1, "helm template chart " + PRODUCTION + " --set " + value);
        assertTrue(refusal.contains(name), refusal);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    config.mailbox.retention=20d  | mailbox
                    config.lmtp.relay=mta:25      | lmtp mailbox
                    config.private-networks=::1   | lmtp mailbox
                    config.imap.drain-seconds=20  | frontend-imap
                    config.search.open-indexes=64 | search
                    config.warm-up=false          | frontend-http frontend-imap lmtp mailbox search
                    lmtp.replicas=7               | ''
                    """)
    void restartsOnlyTheRolesThatReadASetting(String value, String roles)
            throws IOException, InterruptedException {
        Map<String, JsonNode> before = chart(PRODUCTION);
        Map<String, JsonNode> after = chart(PRODUCTION + " --set " + value);

        assertEquals(
                roles,
                WORKLOADS.stream()
                        .filter(it ->
                                !at(before, it, "/spec/template")
                                        .equals(at(after, it, "/spec/template")))
                        .map(it -> it.split(" ", -1)[1])
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void onlyTheTrialPresumesPrivateNetworks() throws IOException, InterruptedException {
        String variable = "CULVER_PRIVATE_NETWORKS";
        Map<String, JsonNode> trial = chart("--set trial=true");
        for (String workload : List.of("Deployment mailbox", "Deployment lmtp")) {
            String pod = at(trial, workload, "/spec/template").toString();
            assertTrue(pod.contains(variable) && pod.contains("10.0.0.0/8"), pod);
        }
        for (String values : List.of(PRODUCTION, "--set trial=true,config.private-networks=::1")) {
            assertFalse(chart(values).toString().contains(variable), values);
        }
    }

    @Test
    void masterKeysReachMailboxPodsAndRestoresButNoBackup()
            throws IOException, InterruptedException {
        for (String job : List.of("restore=/backup/culver", "restoreAccount.name=ada")) {
            List<String> readers =
                    chart(FEATURES + " --set encryption=true," + job).entrySet().stream()
                            .filter(it ->
                                    it.getValue().path("spec").toString().contains("master-keys"))
                            .map(it -> it.getKey().replaceFirst("-[0-9a-f]{6}$", ""))
                            .toList();
            assertEquals(
                    List.of(
                            "Deployment mailbox",
                            "Job culver-check",
                            job.contains("Account") ? "Job restore-account" : "Job restore"),
                    readers);
        }
    }

    @ParameterizedTest
    @CsvSource({"zones=true, true", "bucket.keys=true, false", "encryption=true, false"})
    void warnsIfTheKeysOfTheBucketAreStoredInPlain(String value, boolean warns)
            throws IOException, InterruptedException {
        String notes =
                run(0, "helm install mail chart --dry-run=client " + FEATURES + " --set " + value);
        assertEquals(warns, notes.contains("keys to the bucket's mail in plain"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    restore=/backup/old,restoreKeysFrom=/backup/later             | --keys-from=/backup/later
                    restoreAccount.name=ada,restoreAccount.keysFrom=/backup/later | "KEYS_FROM","value":"/backup/later"
                    recoverKey.name=ada                                           | encryption recover-key --print
                    """)
    void aJobThatReadsKeysHasCassandraAndCulver(String values, String order)
            throws IOException, InterruptedException {
        JsonNode pod =
                chart(FEATURES + " --set encryption=true,cassandra.image=reader," + values)
                        .entrySet()
                        .stream()
                        .filter(it -> it.getKey().startsWith("Job restore"))
                        .map(it -> it.getValue().at("/spec/template/spec"))
                        .findFirst()
                        .orElseThrow();
        JsonNode job = pod.at("/containers/0");

        assertEquals("reader", job.path("image").asString());
        assertTrue(job.path("command").toString().contains("/tools/culver/bin/culver"));
        assertTrue(job.toString().contains(order), job::toString);
        assertFalse(pod.path("initContainers").toString().contains("reader"));
        assertTrue(pod.path("initContainers").toString().contains("/opt/culver"));
    }

    @Test
    void aRestoreKeepsEverybodyOutAndItsEndRestartsNoPod()
            throws IOException, InterruptedException {
        Map<String, JsonNode> open = chart(FEATURES + " --set all.maxReplicas=9");
        Map<String, JsonNode> closed =
                chart(FEATURES + " --set all.maxReplicas=9,restore=/backup/culver");

        for (String role : List.of("frontend-http", "frontend-imap", "lmtp")) {
            assertEquals("0", at(closed, "Deployment " + role, "/spec/replicas").toString());
            assertFalse(closed.containsKey("HorizontalPodAutoscaler " + role));
        }
        assertTrue(at(closed, "CronJob backup", "/spec/suspend").asBoolean());
        assertTrue(
                at(closed, "ConfigMap culver", "/data").toString().contains("await-restore: true"));
        WORKLOADS.forEach(it ->
                assertEquals(at(open, it, "/spec/template"), at(closed, it, "/spec/template")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    bucket.endpoint=http://s3:8333             | bucket    | 443 8333
                    bucket.endpoint=http://[::1]/              | bucket    | 443 80
                    rspamd.url=https://rspamd:8443/learn       | rspamd    | 11334 8443
                    config.cassandra.contact-points=node:19042 | cassandra | 9042 19042
                    """)
    void opensThePortThatAnAddressNames(String value, String policy, String ports)
            throws IOException, InterruptedException {
        JsonNode rules =
                at(
                        chart(FEATURES + " --set '" + value + "'"),
                        "NetworkPolicy " + policy,
                        "/spec/egress");
        assertEquals(
                ports,
                rules.findValues("port").stream()
                        .map(JsonNode::toString)
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void refusesMoreNamesThanARouteTakes() throws IOException, InterruptedException {
        String command = "helm template chart " + FEATURES + " --set 'console.otherHosts={%sa}'";
        run(0, command.formatted("a,".repeat(14)));
        assertTrue(run(1, command.formatted("a,".repeat(15))).contains("console.otherHosts"));
    }

    @Test
    void theTableOfReadersHasEachSection() throws IOException {
        Map<String, Object> readers =
                new Yaml().load(Files.readString(MANIFESTS.resolve("chart/files/readers.yaml")));
        Set<String> keys = ConfigFile.defaults().keySet();
        Set<String> sections =
                keys.stream()
                        .map(it -> it.split("\\.", -1)[1])
                        .collect(Collectors.toCollection(TreeSet::new));
        readers.keySet()
                .forEach(
                        it -> assertTrue(sections.remove(it) || keys.contains("culver." + it), it));

        assertEquals(
                Set.of("data", "management", "role", "services", "store", "tracing", "warm-up"),
                sections,
                "read by all roles");
    }

    @ParameterizedTest
    @ValueSource(strings = {TRIAL, FEATURES + " --set load.parts=2"})
    void leavesUsersAndGroupsToOpenShift(String options) throws IOException, InterruptedException {
        Pattern fixed = Pattern.compile("(fsGroup|runAsUser|runAsGroup):");
        assertTrue(fixed.matcher(run(0, "helm template chart " + options)).find());
        assertFalse(
                fixed.matcher(
                                run(
                                        0,
                                        "helm template chart --api-versions security.openshift.io/v1 "
                                                + options))
                        .find());
    }

    @Test
    void eachAlertLinksToItsSteps() throws IOException, InterruptedException {
        JsonNode groups =
                at(
                        chart(PRODUCTION + " --set prometheus.manual=https://example.org/"),
                        "PrometheusRule culver",
                        "/spec/groups");
        assertTrue(groups.findValues("annotations").size() > 50);
        groups.findValues("annotations")
                .forEach(it ->
                        assertEquals(
                                "https://example.org/" + it.path("runbook").asString(),
                                it.path("runbook_url").asString()));
    }

    @Test
    void theFilesForKustomizeAreCurrent() throws IOException, InterruptedException {
        assertEquals("", run(0, "cp -a . %1$s && %1$s/render && diff -r . %1$s".formatted(folder)));
    }

    /** With all components but the Ingress. */
    private Map<String, JsonNode> overlay() throws IOException, InterruptedException {
        return objects(
                "cd %s/overlays/production && sed -i '/ingress/d; s,# - \\.\\./,- ../,' kustomization.yaml && kubectl kustomize"
                        .formatted(folder));
    }

    /** The patches of components are not generated. */
    @Test
    void componentsSetWhatTheChartSets() throws IOException, InterruptedException {
        run(0, "cp -a . " + folder);
        Map<String, JsonNode> overlay = overlay();
        Map<String, JsonNode> chart = chart(FEATURES);
        for (String workload : WORKLOADS) {
            Map<String, Object> keys = keys(chart, workload);
            // Variables would override what an overlay has in its culver.yml.
            keys.keySet()
                    .removeAll(
                            Set.of(
                                    "culver.console.address",
                                    "culver.jmap.url",
                                    "culver.objects.early-kibibytes"));
            assertEquals(keys, keys(overlay, workload));
            assertEquals(
                    at(chart, workload, "/spec/selector"), at(overlay, workload, "/spec/selector"));
        }
        String annotations = "/metadata/annotations/service.beta.kubernetes.io~1aws-load-balancer-";
        assertEquals("ip", at(overlay, "Service imap", annotations + "nlb-target-type").asString());
        assertTrue(at(chart, "Service imap", annotations + "proxy-protocol").isMissingNode());
    }

    @Test
    void anOverlayOf05KeepsAllItsObjects() throws IOException, InterruptedException {
        run(0, "git archive 387512e2 | tar -xC " + folder);
        Map<String, JsonNode> before = overlay();
        run(
                0,
                "rm -r %1$s/base %1$s/common %1$s/components && cp -a base common components %1$s"
                        .formatted(folder));
        Map<String, JsonNode> after = overlay();

        assertTrue(before.containsKey("Namespace culver"));
        assertTrue(
                before.keySet().removeIf(it -> it.startsWith("ConfigMap backup-")),
                "named by the hash of its script");
        for (String name : before.keySet()) {
            for (String field :
                    List.of(
                            "selector",
                            "podSelector",
                            "volumeClaimTemplates",
                            "secretName",
                            "ports")) {
                assertEquals(
                        at(before, name, "/spec/" + field),
                        at(after, name, "/spec/" + field),
                        name);
            }
        }
    }

    @Test
    void theScriptsPassTheirLinters() throws IOException, InterruptedException {
        assertEquals(
                "",
                run(
                        0,
                        "shellcheck render proof/cassandra-image && shellcheck -s sh chart/files/check chart/files/restore-account && flake8 --max-line-length=140 proof proof/run"));
        run(0, "cd proof && mypy --strict --cache-dir=/dev/null run *.py");
    }
}
