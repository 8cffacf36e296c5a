package io.culver.search.index;

import io.culver.model.ModSeq;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import org.apache.lucene.index.IndexCommit;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.SnapshotDeletionPolicy;
import org.apache.lucene.store.AlreadyClosedException;
import org.apache.lucene.store.Directory;

/** The files of one commit, which are not deleted until the snapshot is closed. */
public final class IndexSnapshot implements Closeable {
    private final IndexCommit commit;
    private final ModSeq indexedSeq;
    private final SnapshotDeletionPolicy commits;
    private final IndexWriter writer;

    IndexSnapshot(ModSeq indexedSeq, SnapshotDeletionPolicy commits, IndexWriter writer)
            throws IOException {
        this.commit = commits.snapshot();
        this.indexedSeq = indexedSeq;
        this.commits = commits;
        this.writer = writer;
    }

    /** The last change of the account's log that the commit contains. */
    public ModSeq indexedSeq() {
        return indexedSeq;
    }

    public String format() throws IOException {
        return CommitStamp.format(commit.getUserData());
    }

    /** As in {@link CommitStamp}. */
    public ModSeq purged() throws IOException {
        return CommitStamp.purged(commit.getUserData());
    }

    /** The names of the files. */
    public Collection<String> files() throws IOException {
        return commit.getFileNames();
    }

    /** The directory with the files. */
    public Directory directory() {
        return commit.getDirectory();
    }

    @Override
    public void close() throws IOException {
        commits.release(commit);
        try {
            writer.deleteUnusedFiles();
        } catch (AlreadyClosedException _) {
            // The index was closed after a failure; the next writer deletes unused files.
        }
    }
}
