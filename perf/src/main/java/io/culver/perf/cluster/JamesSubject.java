package io.culver.perf.cluster;

import io.culver.perf.server.CqlProxy;
import io.culver.perf.server.James;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Apache James: one process, which counts as a mailbox node. It caches no mail. */
final class JamesSubject implements Subject {
    private static final String READER = "reader";

    private final Ring ring;
    private final boolean hasProxy;
    private final CqlProxy proxy;
    private final Statements statements;
    private final James james;
    private final ImapUsers users;
    private boolean isFilled;

    JamesSubject(Bench bench, Path home, Path directory) throws IOException, InterruptedException {
        ring = bench.ring();
        hasProxy = bench.options().hasProxy();
        proxy = CqlProxy.before(ring.first().contactPoint());
        statements = new Statements(proxy);
        james = new James(home, Files.createDirectories(directory));
        List<String> accounts = new ArrayList<>(ImapUsers.ACTIVE);
        accounts.add(READER);
        InetSocketAddress address =
                james.startWithTls(
                        hasProxy ? proxy.address() : ring.first().contactPoint(),
                        ring.first().datacenter(),
                        bench.certificate(),
                        accounts,
                        JAVA_OPTIONS + " -Xms2g -Xmx2g");
        users = new ImapUsers(address, bench.corpus());
        ImapUsers.ACTIVE.forEach(it -> users.fill(it, 1));
    }

    @Override
    public String name() {
        return james.name();
    }

    @Override
    public Map<Long, String> processes() {
        return Map.of(james.pid(), Figures.MAILBOX);
    }

    @Override
    public Figures counts() {
        return hasProxy ? statements.soFar() : Figures.NONE;
    }

    @Override
    public boolean has(Row row) {
        return row.suitsJames();
    }

    @Override
    public Work prepare(Row row) throws IOException {
        return switch (row) {
            case NOOP -> users.noops();
            case STORE -> users.stores();
            case POLL -> users.polls();
            case APPEND -> users.appends();
            case FETCH -> users.downloads(List.of(reader()), ImapUsers.ENVELOPES);
            case ENVELOPES -> users.envelopes(reader(), ImapUsers.ENVELOPES);
            case OLD_DISK,
                    NEW_DISK,
                    DELIVERY,
                    COLD_POLL,
                    COLD_DELIVERY,
                    OLD_ENVELOPES,
                    SYNC,
                    SEARCH,
                    INDEXING,
                    FIRST_POLL,
                    LATE_POLL ->
                    throw new IllegalArgumentException("James has no row " + row.text());
        };
    }

    private String reader() throws IOException {
        if (!isFilled) {
            users.fill(READER, ImapUsers.ENVELOPES);
            ring.flush("apache_james");
            isFilled = true;
        }
        return READER;
    }

    @Override
    public void close() throws IOException {
        james.close();
        proxy.close();
    }
}
