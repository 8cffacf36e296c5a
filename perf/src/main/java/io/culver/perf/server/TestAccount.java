package io.culver.perf.server;

/** The account that exists on every measured server. */
public final class TestAccount {
    public static final String NAME = "perf";

    /** Not secret: the servers listen on loopback only. */
    public static final String PASSWORD = "only-on-loopback";

    private TestAccount() {}
}
