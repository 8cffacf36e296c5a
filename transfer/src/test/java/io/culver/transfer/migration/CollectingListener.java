package io.culver.transfer.migration;

import java.util.List;

/** Collects the messages and folders that were left out. */
record CollectingListener(List<String> leftOut) implements MigrationListener {
    @Override
    public void leftOut(String where, String reason) {
        leftOut.add(where + ": " + reason);
    }

    @Override
    public void note(String where, String what) {}

    @Override
    public void found(long octets) {}

    @Override
    public void fetched(long octets) {}
}
