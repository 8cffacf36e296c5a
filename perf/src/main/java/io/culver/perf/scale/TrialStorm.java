package io.culver.perf.scale;

import io.culver.perf.server.CulverCluster;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ServiceLoader;

/** A storm on the cluster of a case. */
final class TrialStorm {
    private static final Duration PUSH = Duration.ofSeconds(2);

    /** What Culver promises even if a notification is lost. */
    private static final Duration LATEST_PUSH = Duration.ofMinutes(1);

    private final Trial trial;
    private final Storms.Running running;

    private TrialStorm(Trial trial, Storms.Running running) {
        this.trial = trial;
        this.running = running;
    }

    /** Adds the storm's accounts, and begins it. */
    static TrialStorm begin(Trial trial, CulverCluster cluster) {
        return begin(trial, cluster, Trial.isLargeMachine() ? PUSH : LATEST_PUSH);
    }

    /** Likewise, for a case in which notifications get lost. */
    static TrialStorm beginAmidFaults(Trial trial, CulverCluster cluster) {
        return begin(trial, cluster, LATEST_PUSH);
    }

    private static TrialStorm begin(Trial trial, CulverCluster cluster, Duration push) {
        Storms storms =
                ServiceLoader.load(Storms.class)
                        .findFirst()
                        .orElseThrow(
                                () -> new IllegalStateException("the module faults is missing"));
        Accounts.addHashed(trial, cluster, storms.users()); // the first version knows no digests
        Storms.Running running = storms.begin(cluster.imap(), Accounts.PASSWORD, push);
        trial.own(running::stop);
        return new TrialStorm(trial, running);
    }

    /** Waits until this many more commands are acknowledged. */
    void await(int commands) throws Exception {
        long enough = running.acknowledged() + commands;
        trial.await("the storm has done more", () -> running.acknowledged() >= enough);
    }

    /**
     * Ends the storm and judges its violations.
     *
     * @param name of the storm, in the findings
     * @return the number of refused commands
     */
    long check(String name) throws Exception {
        trial.step("checking the storm");
        running.stop();
        Storms.Result result = running.check();
        Files.writeString(trial.log(name.replaceAll("\\W+", "-")), result.details());
        trial.findings().note(name + ": acknowledged commands", running.acknowledged());
        trial.findings().none(name + ": violations", result.violations());
        return result.refused();
    }
}
