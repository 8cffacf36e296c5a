package io.culver.house;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import io.culver.standalone.config.ConfigFile;
import io.culver.standalone.config.EnvironmentVariables;
import io.culver.standalone.config.Settings;
import io.culver.transfer.migration.SourceFiles;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/**
 * The Kubernetes manifests have only fields that the API knows, and configurations that Culver
 * accepts.
 */
@Tag("slow")
class ManifestsTest {
    /** Of these, no library has the schema. Clusters refuse unknown fields in them. */
    private static final String UNCHECKED = "external-secrets.io/v1";

    private static final Path MANIFESTS = SourceTree.here().root().resolve("deploy/k8s");
    private static final String PRODUCTION = "overlays/production";

    static final JsonMapper STRICT =
            JsonMapper.builder()
                    .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .annotationIntrospector(new WithoutOtherProperties())
                    .build();

    @TempDir private Path folder;

    /** The classes of the API collect unknown fields, unless this annotation is ignored. */
    private static final class WithoutOtherProperties extends JacksonAnnotationIntrospector {
        private static final long serialVersionUID = 1;

        @Override
        public Boolean hasAnySetter(MapperConfig<?> config, Annotated annotated) {
            return false;
        }
    }

    static List<Path> overlays() throws IOException {
        try (Stream<Path> found = Files.list(MANIFESTS.resolve("overlays"))) {
            return found.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("overlays")
    void overlaysHaveKnownFieldsAndKeys(Path overlay) throws IOException, InterruptedException {
        assertKnownKeys(resources(overlay));
    }

    private void assertKnownKeys(List<KubernetesResource> resources) throws IOException {
        Map<String, Object> file = new HashMap<>();
        for (KubernetesResource resource : resources) {
            if (resource instanceof ConfigMap configuration
                    && configuration.getData().containsKey("culver.yml")) {
                Path copy = folder.resolve("culver.yml");
                Files.writeString(copy, configuration.getData().get("culver.yml"));
                file.putAll(ConfigFile.read(copy));
            }
        }
        List<PodTemplateSpec> pods =
                resources.stream().flatMap(it -> template(it).stream()).toList();
        assertFalse(pods.isEmpty());
        for (PodTemplateSpec pod : pods) {
            Map<String, Object> values = new HashMap<>(file);
            values.putAll(keys(pod));
            try (Settings settings = Settings.of(values)) {
                settings.readAll();
            }
        }
    }

    private static List<KubernetesResource> resources(Path overlay)
            throws IOException, InterruptedException {
        List<KubernetesResource> resources = new ArrayList<>();
        for (Object manifest : new Yaml().loadAll(rendered(overlay))) {
            if (!(manifest instanceof Map<?, ?> fields)
                    || !UNCHECKED.equals(fields.get("apiVersion"))) {
                resources.add(STRICT.convertValue(manifest, KubernetesResource.class));
            }
        }
        return resources;
    }

    private static <T> List<T> all(Class<T> kind, Path overlay)
            throws IOException, InterruptedException {
        return resources(overlay).stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** An autoscaler that lacks one of its metrics never scales down. */
    @Test
    void autoscalersNeedCustomMetricsOnlyOnRequest() throws IOException, InterruptedException {
        assertEquals(Set.of("Resource"), metricTypes(MANIFESTS.resolve(PRODUCTION)));

        PathUtils.copyDirectory(MANIFESTS, folder);
        Path file = folder.resolve(PRODUCTION).resolve("kustomization.yaml");
        Files.writeString(file, Files.readString(file).replaceAll("# (- path|  target)", "$1"));
        assertEquals(Set.of("Resource", "Pods"), metricTypes(folder.resolve(PRODUCTION)));
    }

    private static Set<String> metricTypes(Path overlay) throws IOException, InterruptedException {
        return all(HorizontalPodAutoscaler.class, overlay).stream()
                .flatMap(it -> it.getSpec().getMetrics().stream())
                .map(MetricSpec::getType)
                .collect(Collectors.toSet());
    }

    @Test
    void productionIsSpreadAndSizedAsTheReadmeSays() throws IOException, InterruptedException {
        Set<String> strict = new HashSet<>();
        double cores = 0;
        double gibibytes = 0;
        for (PodTemplateSpec template : templates()) {
            PodSpec pod = template.getSpec();
            if (pod.getTopologySpreadConstraints().stream()
                    .anyMatch(it -> it.getWhenUnsatisfiable().equals("DoNotSchedule"))) {
                strict.add(template.getMetadata().getLabels().get("app.kubernetes.io/component"));
            }
            Map<String, Quantity> requests =
                    pod.getContainers().getFirst().getResources().getRequests();
            cores += 3 * requireNonNull(requests.get("cpu")).getNumericalAmount().doubleValue();
            gibibytes +=
                    3
                            * requireNonNull(requests.get("memory"))
                                    .getNumericalAmount()
                                    .doubleValue()
                            / (1 << 30);
        }
        assertEquals(Set.of("mailbox", "frontend-imap"), strict);
        String sum = "requests " + cores + " cores and " + gibibytes + " GiB";
        assertTrue(Files.readString(MANIFESTS.resolve("README.md")).contains(sum), sum);
    }

    private static List<PodTemplateSpec> templates() throws IOException, InterruptedException {
        return resources(MANIFESTS.resolve(PRODUCTION)).stream()
                .flatMap(it -> template(it).stream())
                .toList();
    }

    @Test
    void searchPodsKeepTheirNamesAndIndexes() throws IOException, InterruptedException {
        Path overlay = MANIFESTS.resolve(PRODUCTION);
        var search = all(StatefulSet.class, overlay).getFirst().getSpec();
        assertEquals("data", search.getVolumeClaimTemplates().getFirst().getMetadata().getName());
        assertEquals("metadata.name", keys(search.getTemplate()).get("culver.search.name"));
        assertEquals(
                List.of("search"),
                all(HorizontalPodAutoscaler.class, overlay).stream()
                        .map(it -> it.getSpec().getScaleTargetRef())
                        .filter(it -> it.getKind().equals("StatefulSet"))
                        .map(it -> it.getName())
                        .toList());
    }

    /** A number in the manifest would overrule the autoscaler at each apply; 0 turns it off. */
    @Test
    void autoscalersOwnTheNumberOfPods() throws IOException, InterruptedException {
        Path overlay = MANIFESTS.resolve(PRODUCTION);
        List<String> scaled =
                all(HorizontalPodAutoscaler.class, overlay).stream()
                        .map(it -> it.getSpec().getScaleTargetRef().getName())
                        .toList();
        for (Deployment it : all(Deployment.class, overlay)) {
            String name = it.getMetadata().getName();
            assertTrue(scaled.contains(name), name);
            assertNull(it.getSpec().getReplicas(), name);
        }
    }

    /** The production overlay with all components that it offers. */
    private Path withComponents() throws IOException {
        PathUtils.copyDirectory(MANIFESTS, folder);
        Path file = folder.resolve(PRODUCTION).resolve("kustomization.yaml");
        Files.writeString(file, Files.readString(file).replace("# - ../", "- ../"));
        return folder.resolve(PRODUCTION);
    }

    @Test
    void componentsHaveKnownKeysAndTheSecretsThatTheyName()
            throws IOException, InterruptedException {
        Path overlay = withComponents();
        assertKnownKeys(resources(overlay));
        Set<String> provided = secretFiles(overlay);
        for (Deployment deployment : all(Deployment.class, overlay)) {
            PodTemplateSpec pod = deployment.getSpec().getTemplate();
            for (Object value : keys(pod).values()) {
                Path file = Path.of(value.toString());
                if (file.startsWith("/etc/culver") && !file.startsWith("/etc/culver/expected")) {
                    String secret =
                            volume(pod, String.valueOf(file.getParent()))
                                    .getSecret()
                                    .getSecretName();
                    assertTrue(
                            provided.contains(secret + "/" + file.getFileName()), file::toString);
                }
            }
        }
    }

    @Test
    void theRouteUsesTlsAndLoadBalancersArePublic() throws IOException, InterruptedException {
        Map<String, JsonNode> manifests = new HashMap<>();
        for (Object manifest : new Yaml().loadAll(rendered(withComponents()))) {
            JsonNode it = STRICT.valueToTree(manifest);
            manifests.put(
                    it.path("kind").asString() + " " + it.at("/metadata/name").asString(), it);
        }
        JsonNode route = requireNonNull(manifests.get("HTTPRoute http"));
        JsonNode policy = requireNonNull(manifests.get("BackendTLSPolicy http"));
        JsonNode service = requireNonNull(manifests.get("Service http"));
        JsonNode certificate = requireNonNull(manifests.get("Certificate gateway"));
        assertEquals(
                service.at("/spec/ports/0/port"), route.at("/spec/rules/0/backendRefs/0/port"));
        assertEquals(service.at("/spec/ports/0/name"), policy.at("/spec/targetRefs/0/sectionName"));
        assertEquals(certificate.at("/spec/dnsNames/0"), policy.at("/spec/validation/hostname"));
        for (String name : List.of("imap", "jmap", "site")) {
            JsonNode metadata = requireNonNull(manifests.get("Service " + name)).path("metadata");
            assertTrue(metadata.toString().contains("internet-facing"), name);
        }
    }

    /** What cert-manager and External Secrets create, as SECRET/FILE. */
    private static Set<String> secretFiles(Path overlay) throws IOException, InterruptedException {
        Set<String> files = new HashSet<>();
        for (Object manifest : new Yaml().loadAll(rendered(overlay))) {
            JsonNode tree = STRICT.valueToTree(manifest);
            for (JsonNode it : tree.at("/spec/data")) {
                files.add(
                        tree.at("/metadata/name").asString()
                                + "/"
                                + it.path("secretKey").asString());
            }
            if (tree.path("kind").asString().equals("Certificate")) {
                Stream.of("/tls.crt", "/tls.key", "/ca.crt")
                        .forEach(it -> files.add(tree.at("/spec/secretName").asString() + it));
            }
        }
        return files;
    }

    private static Volume volume(PodTemplateSpec pod, String path) {
        return pod.getSpec().getContainers().getFirst().getVolumeMounts().stream()
                .filter(it -> it.getMountPath().equals(path))
                .flatMap(mount ->
                        pod.getSpec().getVolumes().stream()
                                .filter(it -> it.getName().equals(mount.getName())))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no volume at " + path));
    }

    @Test
    void mailboxPodsReachBucketAndRspamdAndShareTheRecordsOfImports()
            throws IOException, InterruptedException {
        Path overlay = withComponents();
        PodTemplateSpec pod =
                all(Deployment.class, overlay).stream()
                        .filter(it -> it.getMetadata().getName().equals("mailbox"))
                        .findFirst()
                        .orElseThrow()
                        .getSpec()
                        .getTemplate();
        List<Integer> ports =
                all(NetworkPolicy.class, overlay).stream()
                        .map(NetworkPolicy::getSpec)
                        .filter(it -> it.getPodSelector().getMatchLabels().containsValue("mailbox"))
                        .flatMap(it -> it.getEgress().stream())
                        .flatMap(it -> it.getPorts().stream())
                        .map(it -> it.getPort().getIntVal())
                        .toList();
        for (String key : List.of("culver.objects.endpoint", "culver.spam.rspamd")) {
            URL url = URI.create(String.valueOf(keys(pod).get(key))).toURL();
            assertTrue(
                    ports.contains(url.getPort() < 0 ? url.getDefaultPort() : url.getPort()), key);
        }
        Path records = SourceFiles.in(Path.of("/var/lib/culver/data")).records();
        assertEquals(
                "imports",
                volume(pod, records.toString()).getPersistentVolumeClaim().getClaimName());
    }

    /** The value of a variable, or the field of the pod that it comes from. */
    private static String value(EnvVar variable) {
        return variable.getValueFrom() == null
                ? variable.getValue()
                : variable.getValueFrom().getFieldRef().getFieldPath();
    }

    private static Optional<PodTemplateSpec> template(KubernetesResource resource) {
        return switch (resource) {
            case Deployment deployment -> Optional.of(deployment.getSpec().getTemplate());
            case StatefulSet set -> Optional.of(set.getSpec().getTemplate());
            default -> Optional.empty();
        };
    }

    /** The keys that the pod's environment variables set. */
    static Map<String, Object> keys(PodTemplateSpec pod) {
        Map<String, String> variables =
                pod.getSpec().getContainers().getFirst().getEnv().stream()
                        .filter(it -> !it.getName().equals("CULVER_JAVA_OPTS"))
                        .collect(Collectors.toMap(EnvVar::getName, ManifestsTest::value));
        Map<String, Object> keys = EnvironmentVariables.keys(variables);
        assertEquals(variables.size(), keys.size(), () -> variables + " set only " + keys);
        return keys;
    }

    @Test
    void refusesUnknownFields() {
        var service =
                Map.of(
                        "apiVersion", "v1",
                        "kind", "Service",
                        "spec", Map.of("ports", List.of(Map.of("prot", 143))));
        var refusal =
                assertThrows(
                        JacksonException.class,
                        () -> STRICT.convertValue(service, KubernetesResource.class));
        assertTrue(refusal.toString().contains("\"prot\""), refusal::toString);
    }

    private static String rendered(Path overlay) throws IOException, InterruptedException {
        Process kubectl;
        try {
            kubectl =
                    new ProcessBuilder("kubectl", "kustomize", overlay.toString())
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start();
        } catch (IOException _) {
            return abort("kubectl is not installed");
        }
        byte[] manifests = kubectl.getInputStream().readAllBytes();
        assertEquals(0, kubectl.waitFor());
        return new String(manifests, StandardCharsets.UTF_8);
    }
}
