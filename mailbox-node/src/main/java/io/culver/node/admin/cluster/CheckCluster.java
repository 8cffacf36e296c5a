package io.culver.node.admin.cluster;

import io.culver.model.Version;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Map;
import java.util.TreeMap;

/** Needs no answer of the store. */
@Description(
        name = "cluster check",
        audit = "check-cluster",
        right = Right.SYSTEM,
        reads = true,
        text = {
            "Says whether users are served, what is missing, and since when.",
            "The exit code is 0 for OK, 1 for DEGRADED, 2 for DOWN, and 3 for UNKNOWN."
        })
public record CheckCluster() implements Operation<ClusterTopic, Health> {
    @Override
    public Health run(Call<ClusterTopic> on) {
        return on.topic().health().now();
    }

    @Override
    public void print(Health health, Output out) {
        out.line("%s", health.line());
        health.faults().forEach(it -> out.line("%s", it.line()));
        health.symptoms().forEach(it -> out.line("%s", it.line()));
        health.riskLines().forEach(it -> out.line("%s", it));
        Map<String, Integer> groups = new TreeMap<>();
        for (Health.RunningProcess it : health.processes()) {
            groups.merge(
                    it.role() + " " + it.version().map(Version::number).orElse("unknown"),
                    1,
                    Integer::sum);
        }
        groups.forEach((group, count) -> out.line("connected: %d %s", count, group));
        out.exitWith(health.verdict().code());
    }
}
