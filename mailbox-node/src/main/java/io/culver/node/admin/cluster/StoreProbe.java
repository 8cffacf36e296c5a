package io.culver.node.admin.cluster;

import io.culver.model.LoginName;
import io.culver.runtime.Parallel;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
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
        BlockingQueue<Boolean> answers = new LinkedBlockingQueue<>();
        NAMES.forEach(name -> Parallel.start(threads, () -> answers.add(isAnswered(name))));
        try {
            for (int i = 0; i < NAMES.size(); i++) {
                if (answers.take()) {
                    return true;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private boolean isAnswered(LoginName name) {
        try {
            lookUp.accept(name);
            return true;
        } catch (RuntimeException _) {
            return false;
        }
    }
}
