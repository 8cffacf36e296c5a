package io.culver.node.admin.cluster;

import io.culver.model.LoginName;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Checks whether the store answers for any of a few accounts. In a large cluster each is stored on
 * other nodes, so it takes more than the loss of some nodes to fail.
 */
final class StoreProbe implements BooleanSupplier {
    /** The accounts need not exist. */
    private static final List<LoginName> NAMES =
            IntStream.range(0, 8).mapToObj(i -> new LoginName("anybody" + i)).toList();

    private final Consumer<LoginName> lookUp;
    private final Executor threads;

    /**
     * @param lookUp throws an exception if the store does not answer
     */
    StoreProbe(Consumer<LoginName> lookUp, Executor threads) {
        this.lookUp = lookUp;
        this.threads = threads;
    }

    /** Returns as soon as the store has answered once, or has failed for all accounts. */
    @Override
    public boolean getAsBoolean() {
        var answers = new CompletableFuture<Boolean>();
        CompletableFuture<?>[] reads =
                NAMES.stream()
                        .map(name ->
                                CompletableFuture.runAsync(() -> lookUp.accept(name), threads)
                                        .thenRun(() -> answers.complete(true)))
                        .toArray(CompletableFuture<?>[]::new);
        var _ = CompletableFuture.allOf(reads).whenComplete((_, _) -> answers.complete(false));
        return answers.join();
    }
}
