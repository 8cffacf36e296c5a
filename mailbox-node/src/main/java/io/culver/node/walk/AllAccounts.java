package io.culver.node.walk;

import io.culver.accounts.store.AccountDirectory;
import io.culver.mailbox.work.Step;
import io.culver.node.walk.job.AccountJob;

/** Runs a job for each account, on all nodes. Thread-safe. */
public record AllAccounts(AccountDirectory directory, NodeJobs jobs) {
    /** Skips accounts that are deleted meanwhile. Any other failure of a job ends the walk. */
    public void walk(AccountJob job, String argument, WalkPosition from, WalkListener listener) {
        Step.pause(
                0,
                () -> { // the jobs need the slots
                    try (var lanes = new Lanes(jobs, job, argument, listener)) {
                        DirectoryOrder.forEach(directory, from, WalkLimits.SORTED, lanes::add);
                        lanes.finish();
                    }
                });
    }
}
