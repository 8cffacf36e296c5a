package io.culver.search.copy;

import io.culver.model.AccountId;
import io.culver.model.IndexCopy;
import io.culver.model.IndexFile;
import io.culver.search.limits.SearchLimits;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.apache.lucene.store.BaseDirectory;
import org.apache.lucene.store.BufferedIndexInput;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.IndexOutput;
import org.apache.lucene.store.NoLockFactory;

/**
 * The files of a copy, read from the store chunk by chunk as a search needs them. The store
 * verifies each chunk. Read-only, and for one thread.
 */
final class CopyDirectory extends BaseDirectory {
    private final AccountId account;
    private final CopyStore store;
    private final LongConsumer octetsRead;
    private final Map<String, IndexFile> files = new TreeMap<>();

    /** In the order of their last use. */
    private final SequencedMap<Chunk, byte[]> chunks = new LinkedHashMap<>(16, 0.75f, true);

    CopyDirectory(AccountId account, IndexCopy copy, CopyStore store, LongConsumer octetsRead) {
        super(NoLockFactory.INSTANCE);
        this.account = account;
        this.store = store;
        this.octetsRead = octetsRead;
        copy.files().forEach(file -> files.put(file.name(), file));
    }

    private record Chunk(String file, long offset) {}

    @Override
    public String[] listAll() {
        return files.keySet().toArray(String[]::new);
    }

    @Override
    public long fileLength(String name) throws NoSuchFileException {
        return file(name).size().octets();
    }

    @Override
    public IndexInput openInput(String name, IOContext context) throws NoSuchFileException {
        return new Input(file(name));
    }

    private IndexFile file(String name) throws NoSuchFileException {
        IndexFile file = files.get(name);
        if (file == null) {
            throw new NoSuchFileException(name);
        }
        return file;
    }

    private byte[] chunk(IndexFile file, long offset) throws IOException {
        var key = new Chunk(file.name(), offset);
        byte[] octets = chunks.get(key);
        if (octets == null) {
            octets = store.readChunk(account, file.blob(), file.size(), offset).toArray();
            octetsRead.accept(octets.length);
            chunks.put(key, octets);
            if (chunks.size() > SearchLimits.COPY_CHUNKS_KEPT) {
                chunks.pollFirstEntry();
            }
        }
        return octets;
    }

    private final class Input extends BufferedIndexInput {
        private final IndexFile file;

        Input(IndexFile file) {
            super(file.name());
            this.file = file;
        }

        @Override
        protected void readInternal(ByteBuffer into) throws IOException {
            if (getFilePointer() + into.remaining() > length()) {
                throw new EOFException(file.name());
            }
            for (long at = getFilePointer(); into.hasRemaining(); ) {
                int skipped = (int) (at % SearchLimits.COPY_CHUNK);
                byte[] chunk = chunk(file, at - skipped);
                int count = Math.min(into.remaining(), chunk.length - skipped);
                if (count <= 0) {
                    throw new EOFException(file.name());
                }
                into.put(chunk, skipped, count);
                at += count;
            }
        }

        @Override
        protected void seekInternal(long position) {}

        @Override
        public long length() {
            return file.size().octets();
        }

        @Override
        public void close() {}
    }

    @Override
    public Set<String> getPendingDeletions() {
        return Set.of();
    }

    @Override
    public void close() {
        chunks.clear();
    }

    @Override
    public IndexOutput createOutput(String name, IOContext context) {
        throw readOnly();
    }

    @Override
    public IndexOutput createTempOutput(String prefix, String suffix, IOContext context) {
        throw readOnly();
    }

    @Override
    public void deleteFile(String name) {
        throw readOnly();
    }

    @Override
    public void rename(String source, String destination) {
        throw readOnly();
    }

    @Override
    public void sync(Collection<String> names) {
        throw readOnly();
    }

    @Override
    public void syncMetaData() {
        throw readOnly();
    }

    private static UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("a copy cannot be changed");
    }
}
