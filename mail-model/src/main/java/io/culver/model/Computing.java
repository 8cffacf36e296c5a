package io.culver.model;

import java.util.function.Supplier;

/**
 * Lets a long loop over users' input tell the scheduler that it still computes. Java never
 * interrupts a virtual thread that does. The model knows no scheduler, so that binds itself here.
 */
public final class Computing {
    private static final ScopedValue<Runnable> GIVE_WAY = ScopedValue.newInstance();

    private Computing() {}

    /** Does work in which {@link #giveWay} runs the given step. */
    public static <T> T scheduled(Runnable giveWay, Supplier<T> work) {
        return ScopedValue.where(GIVE_WAY, giveWay).call(work::get);
    }

    /** May pause the calling request, or end it. Does nothing outside a request. */
    public static void giveWay() {
        if (GIVE_WAY.isBound()) {
            GIVE_WAY.get().run();
        }
    }
}
