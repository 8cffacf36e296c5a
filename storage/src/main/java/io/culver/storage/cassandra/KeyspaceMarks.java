package io.culver.storage.cassandra;

import io.culver.model.Release;
import io.culver.storage.StoreMarks;
import io.culver.storage.Succession;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The marks of a keyspace, which are rows of {@code schema_version}. Each release refuses a
 * keyspace that has the row after the last one that it knows, so no row below a mark may be
 * missing.
 */
public final class KeyspaceMarks implements StoreMarks {
    /** The rows for which 0.1 to 0.4 look. They have meanings of their own. */
    private static final List<Integer> FENCED =
            List.of(
                    SchemaMigrator.NEEDS_BUCKET,
                    SchemaMigrator.IS_SITE,
                    SchemaMigrator.HAS_SLIM_METAS);

    private final CqlClient client;
    private final Succession succession;

    /**
     * @param datacenter that of this process, unless several may write the keyspace
     */
    public KeyspaceMarks(CqlClient client, Optional<String> datacenter) {
        this.client = client;
        var notes = new HomeNotes(client, new FarReads(client).keyspace(), datacenter);
        succession = new Succession(Optional.of(notes));
    }

    @Override
    public Succession succession() {
        return succession;
    }

    @Override
    public Release release() {
        return after(Release.V0_7)
                .filter(it -> rowOf(it).isSet())
                .reduce(Release.V0_7, (_, later) -> later);
    }

    @Override
    public void raiseTo(Release release) {
        after(Release.V0_6).filter(it -> !release.isBefore(it)).forEach(it -> rowOf(it).set(true));
        // Release 0.7 writes these formats only if it finds their rows.
        row(SchemaMigrator.JOINS_SMALL_MESSAGES).set(true);
        row(SchemaMigrator.DECODES_BASE64).set(true);
        // It would take a fence for the row's meaning, so it must be shut out first.
        if (rowOf(Release.V0_8).isSet()) {
            FENCED.forEach(it -> row(it).fence());
        }
    }

    @Override
    public void lowerTo(Release release) {
        if (release.isBefore(Release.V0_8)) {
            FENCED.forEach(it -> row(it).removeFence());
        }
        after(release).toList().reversed().forEach(it -> rowOf(it).delete());
    }

    @Override
    public boolean isSite() {
        return row(SchemaMigrator.IS_SITE).isSet();
    }

    @Override
    public void markAsSite() {
        row(SchemaMigrator.IS_SITE).set(true);
    }

    @Override
    public boolean hasHolds() {
        return row(SchemaMigrator.HAS_HOLDS).isSet();
    }

    /** Releases 0.3 and 0.4 would sweep, and each of them looks for one row only. */
    @Override
    public void markHolds() {
        row(SchemaMigrator.HAS_HOLDS).set(true);
        row(SchemaMigrator.HAS_SLIM_METAS).set(true);
        markAsSite();
    }

    public void markEncrypted() {
        markHolds();
        rowOf(Release.V0_7).set(true);
    }

    private static Stream<Release> after(Release release) {
        return Stream.of(Release.values()).filter(release::isBefore);
    }

    private VersionMark rowOf(Release release) {
        return row(SchemaMigrator.markOf(release));
    }

    private VersionMark row(int version) {
        return new VersionMark(client, version);
    }
}
