package io.culver.node.frame.file;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.BlobStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DomainName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.time.Clocks;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.SlicedTable;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.Table;
import io.culver.proto.log.LogText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Files as encrypted chunks in the blob store, each with a row in the registry. */
public final class ChunkedFiles implements StoredFiles {

    /**
     * What the registry has of a file.
     *
     * @param chunks more than this many do not exist
     * @param size absent while the file is written
     * @param domains as in {@link StoredFiles#create(Caller, String, Set)}
     * @param privateRight present if it was made by {@link StoredFiles#createPrivate}
     */
    public record Row(
            String owner,
            String name,
            int chunks,
            Optional<Long> size,
            Instant expires,
            List<DomainName> domains,
            Optional<Right> privateRight) {}

    /** The names of the files of a caller other than the operator, and maybe of deleted ones. */
    public record Owned(List<String> files) {}

    private static final String OWNED = "list";
    private static final String UPLOADER = "upload of ";

    private final Registry registry;
    private final SlicedTable<Row> rows;
    private final BlobStore blobs;
    private final Clock clock;
    private final RandomGenerator random;

    ChunkedFiles(Registry registry, BlobStore blobs, Clock clock, RandomGenerator random) {
        this.rows =
                new SlicedTable<>(
                        FileSections.FILES,
                        FileSections.EARLIER_FILES,
                        it -> new Table<>(registry, it, Row.class));
        this.registry = registry;
        this.blobs = blobs;
        this.clock = clock;
        this.random = random;
    }

    @Override
    public Writer create(Caller owner, String name, Set<DomainName> domains) {
        return create(owner, name, domains, Optional.empty());
    }

    @Override
    public Writer createPrivate(Caller owner, String name, Right right) {
        return create(owner, name, Set.of(), Optional.of(right));
    }

    @Override
    public Right rightToRead(StoredFile file) {
        return rows.find(new FileCipher(file).name())
                .flatMap(Row::privateRight)
                .orElse(Right.CONTENT);
    }

    private Writer create(
            Caller owner, String name, Set<DomainName> domains, Optional<Right> privateRight) {
        Collection<Row> own = listed(owner.key()).values();
        if (own.size() >= FileLimits.FILES) {
            throw new MailException(
                    MailError.LIMIT, "too many files are stored: use file delete or file clear");
        }
        long used =
                own.stream().mapToLong(it -> (long) it.chunks() * FileLimits.CHUNK_OCTETS).sum();
        return new ChunkWriter(
                newCipher(),
                owner.key(),
                LogText.of(name, FileLimits.NAME_LENGTH),
                List.copyOf(domains),
                privateRight,
                FileLimits.OCTETS - used);
    }

    private FileCipher newCipher() {
        byte[] key = new byte[32];
        random.nextBytes(key);
        return new FileCipher(new StoredFile(HexFormat.of().formatHex(key)));
    }

    /** A file that {@link UploadedBlobs} lists. */
    Writer createUpload(AccountId user) {
        return new ChunkWriter(
                newCipher(),
                UPLOADER + user,
                "upload",
                List.of(),
                Optional.empty(),
                MailboxLimits.MESSAGE_SIZE.octets());
    }

    /**
     * A chunk of such a file; empty after the last one, and absent unless the user has the file.
     */
    Optional<byte[]> readUpload(AccountId user, StoredFile file, int chunk) {
        var cipher = new FileCipher(file);
        return rows.find(cipher.name())
                .filter(it -> it.owner().equals(UPLOADER + user))
                .map(it ->
                        chunk < 0 || chunk >= it.chunks()
                                ? new byte[0]
                                : cipher.open(
                                        chunk,
                                        blobs.getUnencrypted(FileCipher.blob(cipher.name()), chunk)
                                                .toArray()));
    }

    @Override
    public void requireAccess(Caller caller, StoredFile file) {
        if (rows.find(new FileCipher(file).name()).filter(it -> !isFor(caller, it)).isPresent()) {
            throw new MailException(
                    MailError.PERMISSION_DENIED, "the file belongs to somebody else");
        }
    }

    private static boolean isFor(Caller caller, Row row) {
        boolean hasDomains =
                !row.domains().isEmpty() && row.domains().stream().allMatch(caller::has);
        return row.owner().equals(caller.key())
                || (row.privateRight().isEmpty()
                        && caller.rights().contains(Right.CONTENT)
                        && (hasDomains || caller.rights().contains(Right.SYSTEM)));
    }

    @Override
    public Entry describe(StoredFile file) {
        return rows.find(new FileCipher(file).name())
                .flatMap(row -> row.size().map(size -> new Entry(row.name(), size)))
                .orElseThrow(() ->
                        new MailException(
                                MailError.INVALID,
                                "no such file: it may have expired, or was erased with its account"));
    }

    @Override
    public InputStream open(StoredFile file) {
        var cipher = new FileCipher(file);
        BlobId blob = FileCipher.blob(cipher.name());
        long chunks = Math.ceilDiv(describe(file).size(), FileLimits.CHUNK_OCTETS);
        return new InputStream() {
            private InputStream chunk = InputStream.nullInputStream();
            private int next;

            @Override
            public int read() throws IOException {
                return current().read();
            }

            @Override
            public int read(byte[] octets, int offset, int length) throws IOException {
                return length == 0 ? 0 : current().read(octets, offset, length);
            }

            private InputStream current() throws IOException {
                if (chunk.available() == 0 && next < chunks) {
                    chunk =
                            new ByteArrayInputStream(
                                    cipher.open(next, blobs.getUnencrypted(blob, next).toArray()));
                    next++;
                }
                return chunk;
            }
        };
    }

    @Override
    public void delete(StoredFile file) {
        delete(new FileCipher(file).name());
    }

    void delete(String name) {
        Optional<Row> row = rows.find(name);
        row.ifPresent(it -> blobs.delete(FileCipher.blob(name), it.chunks()));
        rows.delete(name);
        row.ifPresent(it -> changeList(it.owner(), names -> names.remove(name)));
    }

    private Table<Owned> listOf(String owner) {
        return new Table<>(registry, FileSections.OWNED.at(owner), Owned.class);
    }

    /** The files in a caller's list, by the names of their rows. */
    private Map<String, Row> listed(String owner) {
        Map<String, Row> found = new HashMap<>();
        listOf(owner).deleteIfDamaged(OWNED);
        for (String name : listOf(owner).find(OWNED).map(Owned::files).orElse(List.of())) {
            rows.findIfSound(name)
                    .ifPresentOrElse(
                            it -> found.put(name, it),
                            () -> changeList(owner, names -> names.remove(name)));
        }
        return found;
    }

    /** The operator may have any number of files, and so has no list. */
    private void changeList(String owner, Consumer<Set<String>> change) {
        if (!owner.equals(Caller.OPERATOR.key()) && !owner.startsWith(UPLOADER)) {
            listOf(owner)
                    .update(
                            OWNED,
                            row -> {
                                Set<String> names =
                                        new TreeSet<>(row.map(Owned::files).orElse(List.of()));
                                change.accept(names);
                                return names.isEmpty()
                                        ? Optional.empty()
                                        : Optional.of(new Owned(List.copyOf(names)));
                            });
        }
    }

    /** Returns the number of files that the caller had. */
    int deleteAll(Caller owner) {
        Set<String> own = new HashSet<>(listed(owner.key()).keySet());
        (owner.isOperator() ? rows.stream() : rows.unsliced().stream())
                .filter(it -> it.getValue().owner().equals(owner.key()))
                .forEach(it -> own.add(it.getKey()));
        own.forEach(this::delete);
        return own.size();
    }

    /**
     * Deletes the files of a slice that have expired. The last slice includes those of version 0.3.
     */
    void sweep(DirectorySlice slice) {
        sweep(rows.slice(slice));
        if (slice.equals(DirectorySlice.ALL.getLast())) {
            sweep(rows.unsliced());
        }
    }

    boolean hasExpired(Instant expires) {
        return Clocks.steady(clock).isOlder(expires.minus(FileLimits.AGE), FileLimits.AGE);
    }

    private void sweep(Table<Row> table) {
        table.stream()
                .filter(it -> hasExpired(it.getValue().expires()))
                .forEach(it -> delete(it.getKey()));
    }

    private final class ChunkWriter extends Writer {
        private final FileCipher cipher;
        private final String owner;
        private final String name;
        private final List<DomainName> domains;
        private final Optional<Right> privateRight;
        private final long room;
        private final ByteBuffer chunk = ByteBuffer.allocate(FileLimits.CHUNK_OCTETS);
        private int chunks;
        private long size;
        private boolean isOver;

        ChunkWriter(
                FileCipher cipher,
                String owner,
                String name,
                List<DomainName> domains,
                Optional<Right> privateRight,
                long room) {
            this.privateRight = privateRight;
            this.domains = domains;
            this.cipher = cipher;
            this.owner = owner;
            this.name = name;
            this.room = room;
        }

        @Override
        public void write(byte[] octets, int offset, int length) {
            size += length;
            if (size > room) {
                throw new MailException(
                        MailError.TOO_BIG,
                        "the stored files of one caller may have 100 GiB together");
            }
            for (int done = 0; done < length; ) {
                int count = Math.min(length - done, chunk.remaining());
                chunk.put(octets, offset + done, count);
                done += count;
                if (!chunk.hasRemaining()) {
                    store();
                }
            }
        }

        private void store() {
            if (chunks % FileLimits.RESERVED_CHUNKS == 0) {
                record(chunks + FileLimits.RESERVED_CHUNKS, Optional.empty());
            }
            byte[] sealed = cipher.seal(chunks, Arrays.copyOf(chunk.array(), chunk.position()));
            blobs.putUnencrypted(FileCipher.blob(cipher.name()), chunks++, Octets.wrap(sealed));
            chunk.clear();
        }

        private void record(int count, Optional<Long> octets) {
            var row =
                    new Row(
                            owner,
                            name,
                            count,
                            octets,
                            clock.instant().plus(FileLimits.AGE),
                            domains,
                            privateRight);
            rows.put(cipher.name(), row);
            if (chunks == 0) {
                changeList(owner, names -> names.add(cipher.name()));
            }
        }

        @Override
        public StoredFile finish() {
            if (chunk.position() > 0) {
                store();
            }
            record(chunks, Optional.of(size));
            isOver = true;
            return cipher.file();
        }

        @Override
        public void close() {
            if (!isOver) {
                isOver = true;
                delete(cipher.file());
            }
        }
    }
}
