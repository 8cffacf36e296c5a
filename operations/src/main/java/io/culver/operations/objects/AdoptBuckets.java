package io.culver.operations.objects;

import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/**
 * Fails with {@code UNAVAILABLE} if a bucket belongs to another installation, or cannot be used.
 */
@Description(
        name = "objects adopt",
        right = Right.SYSTEM,
        takesLong = true,
        text = {
            "Takes over buckets that another copy of this store has used, or that are empty.",
            "For a restored backup. Stop the other copy first: objects that only it knows will be deleted."
        })
public record AdoptBuckets() implements Operation<Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("adopt-buckets");
    }

    @Override
    public Done run(Services on) {
        ObjectsTopic.commands(on).adopt();
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("buckets adopted");
    }
}
