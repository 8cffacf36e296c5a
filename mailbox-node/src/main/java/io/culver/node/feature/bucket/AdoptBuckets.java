package io.culver.node.feature.bucket;

import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/**
 * Fails with {@code UNAVAILABLE} if a bucket belongs to another installation, or cannot be used.
 */
@Description(
        name = "objects adopt",
        audit = "adopt-buckets",
        right = Right.SYSTEM,
        takesLong = true,
        atStandby = true,
        text = {
            "Takes over buckets that another copy of this store has used, or that are empty.",
            "For a restored backup. The other copy then moves no more mail. Nothing is deleted until it has not run for 35 days."
        })
public record AdoptBuckets() implements Operation<BucketTopic, Operation.Done> {
    @Override
    public Done run(Call<BucketTopic> on) {
        on.topic().commands().adopt();
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("buckets adopted");
    }
}
