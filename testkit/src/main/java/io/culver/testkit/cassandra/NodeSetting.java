package io.culver.testkit.cassandra;

import io.culver.testkit.BriefJvm;
import java.util.List;
import java.util.Map;

/**
 * The configuration of a test node.
 *
 * @param settings settings of {@code cassandra.yaml} that replace or extend the usual ones
 * @param environment additional environment variables of the process
 * @param options options of the JVM that replace or extend the usual ones
 * @param isManaged whether it allows {@link CassandraProcess#manage()}
 */
public record NodeSetting(
        CommitLogSync sync,
        Map<String, String> settings,
        Map<String, String> environment,
        List<String> options,
        boolean isManaged) {
    /**
     * The environment for a process that runs only a few minutes. Its coarse clock would otherwise
     * wake a thread 500 times a second.
     */
    public static final Map<String, String> BRIEF =
            Map.of(
                    "JAVA_TOOL_OPTIONS",
                    BriefJvm.TEXT + " -Dcassandra.approximate_time_precision_ms=20");

    public NodeSetting {
        settings = Map.copyOf(settings);
        environment = Map.copyOf(environment);
        options = List.copyOf(options);
    }

    public NodeSetting(
            CommitLogSync sync, Map<String, String> settings, Map<String, String> environment) {
        this(sync, settings, environment, List.of(), false);
    }

    /** The same with a port for JMX, and with these options of the JVM. */
    public NodeSetting managed(List<String> options) {
        return new NodeSetting(sync, settings, environment, options, true);
    }

    /** The usual configuration for tests. */
    public static NodeSetting of(CommitLogSync sync) {
        return new NodeSetting(sync, Map.of(), BRIEF);
    }

    /** For benchmarks: with all JIT compilers. */
    public static NodeSetting ofLongLife(CommitLogSync sync) {
        return new NodeSetting(sync, Map.of(), Map.of());
    }
}
