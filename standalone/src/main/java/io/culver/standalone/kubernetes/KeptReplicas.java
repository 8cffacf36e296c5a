package io.culver.standalone.kubernetes;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps the pods of each role when its autoscaler is added or removed. Kubernetes sets {@code
 * replicas} back to 1 when its owner leaves the field out, and reports a conflict if another owner
 * has a different number. A field without an owner has neither effect.
 */
public final class KeptReplicas {
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
    private static final int ATTEMPTS = 10;

    private KeptReplicas() {}

    /**
     * What the release is about to have.
     *
     * @param path such as {@code deployments/mailbox}
     * @param replicas absent with an autoscaler
     */
    record Workload(String path, OptionalInt replicas) {
        /** Reads {@code PATH=NUMBER} or {@code PATH=auto}. */
        static Workload parse(String text) {
            String[] parts = text.split("=", 2);
            return new Workload(
                    parts[0],
                    parts[1].equals("auto")
                            ? OptionalInt.empty()
                            : OptionalInt.of(Integer.parseInt(parts[1])));
        }

        String role() {
            return path.substring(path.indexOf('/') + 1);
        }
    }

    /** Each argument is a {@link Workload}. */
    public static void main(String[] arguments)
            throws InterruptedException, GeneralSecurityException {
        try {
            run(KubernetesApi.ofThisPod(), Stream.of(arguments).map(Workload::parse).toList());
        } catch (IOException failure) {
            System.err.println(
                    "culver: "
                            + Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
            System.exit(1);
        }
    }

    static void run(KubernetesApi api, List<Workload> workloads)
            throws IOException, InterruptedException {
        awaitNetwork(api.group("apps/v1"), workloads.getFirst());
        for (Workload workload : workloads) {
            requireNoDrop(api, workload);
        }
        for (Workload workload : workloads) {
            release(api.group("apps/v1"), workload);
        }
    }

    /** A network policy can take seconds to let a new pod through. */
    private static void awaitNetwork(KubernetesApi apps, Workload any) throws InterruptedException {
        for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
            try {
                var _ = apps.find(any.path);
                return;
            } catch (IOException _) {
                Thread.sleep(Duration.ofSeconds(1));
            }
        }
    }

    /**
     * Only the operator knows whether fewer pods carry the load for which the autoscaler has added
     * some.
     */
    private static void requireNoDrop(KubernetesApi api, Workload workload)
            throws IOException, InterruptedException {
        int wanted = workload.replicas.orElse(0);
        if (wanted == 0
                || api.group("autoscaling/v2")
                        .find("horizontalpodautoscalers/" + workload.role())
                        .isEmpty()) {
            return;
        }
        int running =
                api.group("apps/v1").find(workload.path).map(KeptReplicas::replicas).orElse(0);
        if (running > wanted) {
            throw new IOException(
                    "without its autoscaler, %1$s would fall from %2$s to %3$s pods at once: set %1$s.replicas=%2$s, and lower it afterwards"
                            .formatted(workload.role(), running, wanted));
        }
    }

    private static int replicas(JsonNode object) {
        return object.at("/spec/replicas").asInt();
    }

    private static void release(KubernetesApi apps, Workload workload)
            throws IOException, InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<JsonNode> found = apps.find(workload.path);
            // No autoscaler starts from zero, so then the fall back to 1 is welcome.
            if (found.isEmpty() || (replicas(found.get()) == 0 && workload.replicas.isEmpty())) {
                return;
            }
            JsonNode released = withoutOwners(found.get());
            if (released.equals(found.get()) || apps.replace(workload.path, released)) {
                return;
            }
        }
        throw new IOException(workload.path + " keeps changing: try again");
    }

    /**
     * Also for {@code kubectl apply} on the client's side, as Argo CD runs it, which keeps its
     * fields in an annotation.
     */
    private static JsonNode withoutOwners(JsonNode object) throws IOException {
        JsonNode copy = object.deepCopy();
        for (JsonNode manager : copy.at("/metadata/managedFields")) {
            removeField(manager.at("/fieldsV1"), "f:spec", "f:replicas");
        }
        if (copy.at("/metadata/annotations") instanceof ObjectNode annotations
                && annotations.has(LAST_APPLIED)) {
            JsonNode applied = KubernetesApi.parse(annotations.path(LAST_APPLIED).asString());
            if (applied.path("spec").has("replicas")) {
                removeField(applied, "spec", "replicas");
                annotations.put(LAST_APPLIED, applied.toString());
            }
        }
        return copy;
    }

    /** An empty {@code f:spec} would claim the spec itself. */
    private static void removeField(JsonNode root, String parent, String field) {
        if (root instanceof ObjectNode all
                && all.path(parent) instanceof ObjectNode fields
                && fields.remove(field) != null
                && fields.isEmpty()) {
            all.remove(parent);
        }
    }
}
