package io.culver.transfer.migration;

/** Counts what is left out, and passes everything on. */
final class CountingListener implements MigrationListener {
    private final MigrationListener listener;
    private long count;

    CountingListener(MigrationListener listener) {
        this.listener = listener;
    }

    long count() {
        return count;
    }

    void reset() {
        count = 0;
    }

    @Override
    public void leftOut(String where, String reason) {
        count++;
        listener.leftOut(where, reason);
    }

    @Override
    public void note(String where, String what) {
        listener.note(where, what);
    }

    @Override
    public void found(long octets) {
        listener.found(octets);
    }

    @Override
    public void fetched(long octets) {
        listener.fetched(octets);
    }
}
