package io.culver.node.cluster;

import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;

/** Changes nothing if the store is no copy. */
@Description(
        name = "cluster adopt",
        right = Right.SYSTEM,
        atStandby = true,
        text = {
            "Declares a restored backup the original: receivers, spam filter and waiting tasks continue.",
            "Stop the former installation first. Unlike 'account resync --all', this changes no account."
        })
public record AdoptStore() implements Operation<ClusterTopic, AdoptStore.Adopted> {
    /** The outcome. */
    public record Adopted(boolean wasCopy) {}

    @Override
    public Audit audit() {
        return Audit.of("adopt-store");
    }

    @Override
    public Adopted run(Call<ClusterTopic> on) {
        boolean wasCopy = on.topic().copy().since().isPresent();
        on.topic().copy().declareOriginal();
        return new Adopted(wasCopy);
    }

    @Override
    public void print(Adopted result, Output out) {
        out.line(
                "%s",
                result.wasCopy()
                        ? "this store is the original now"
                        : "this store is not marked as a copy; if you have restored its files without 'culver backup' of 0.4, run 'culver account resync --all'");
    }
}
