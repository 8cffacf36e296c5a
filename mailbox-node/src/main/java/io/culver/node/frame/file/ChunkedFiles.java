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
import io.culver.model.Release;
import io.culver.model.time.Clocks;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.PassingSection;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.SlicedTable;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.Table;
import io.culver.proto.log.LogText;
import io.culver.storage.StoreMarks;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Files as encrypted chunks in the blob store, each with a row in the registry. */
public final class ChunkedFiles implements StoredFiles {

    /**
     * What the registry has of a file.
     *
     * @param chunks more than this many do not exist
     * @param size absent while the file is written
     * @param domains as in {@link StoredFiles#create(Caller, String, Set)}
     * @param privateRight present if it was made by {@link StoredFiles#createPrivate}
     * @param salt see {@link FileCipher}; absent if release 0.7 had to be able to read the file
     */
    public record Row(
            String owner,
            String name,
            int chunks,
            Optional<Long> size,
            Instant expires,
            List<DomainName> domains,
            Optional<Right> privateRight,
            Optional<String> salt) {
        private Optional<AccountId> uploader() {
            return Optional.of(owner)
                    .filter(it -> it.startsWith(UPLOADER))
                    .map(it -> new AccountId(UUID.fromString(it.substring(UPLOADER.length()))));
        }
    }

    /** The names of the files of a caller other than the operator, and maybe of deleted ones. */
    public record Owned(List<String> files) {}

    private static final String OWNED = "list";
    private static final String UPLOADER = "upload of ";

    private final Registry registry;
    private final SlicedTable<Row> rows;
    private final BlobStore blobs;
    private final StoreMarks marks;
    private final Clock clock;
    private final RandomGenerator random;

    ChunkedFiles(
            Registry registry,
            BlobStore blobs,
            StoreMarks marks,
            Clock clock,
            RandomGenerator random) {
        this.rows =
                new SlicedTable<>(
                        FileSections.FILES,
                        FileSections.EARLIER_FILES,
                        it -> new Table<>(registry, it, Row.class).withOwners(Row::uploader));
        this.registry = registry;
        this.blobs = blobs;
        this.marks = marks;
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
        List<Row> own = listed(owner.key()).stream().flatMap(it -> it.value().stream()).toList();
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
        return new FileCipher(
                new StoredFile(newKey()),
                marks.release().isBefore(Release.V0_8) ? Optional.empty() : Optional.of(newKey()));
    }

    private String newKey() {
        byte[] key = new byte[32];
        random.nextBytes(key);
        return HexFormat.of().formatHex(key);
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
        String name = new FileCipher(file).name();
        return rows.find(name)
                .filter(it -> it.owner().equals(UPLOADER + user))
                .map(it ->
                        chunk < 0 || chunk >= it.chunks()
                                ? new byte[0]
                                : read(new FileCipher(file, it.salt()), chunk));
    }

    private byte[] read(FileCipher cipher, int chunk) {
        return cipher.open(
                chunk, blobs.getUnencrypted(FileCipher.blob(cipher.name()), chunk).toArray());
    }

    @Override
    public void requireAccess(Caller caller, StoredFile file) {
        requireAccess(caller, rows.find(new FileCipher(file).name()));
    }

    private static void requireAccess(Caller caller, Optional<Row> row) {
        if (row.filter(it -> !isFor(caller, it)).isPresent()) {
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
        Row row = requireFinished(file);
        return new Entry(row.name(), row.size().orElseThrow());
    }

    private Row requireFinished(StoredFile file) {
        return rows.find(new FileCipher(file).name())
                .filter(it -> it.size().isPresent())
                .orElseThrow(() ->
                        new MailException(
                                MailError.INVALID,
                                "no such file: it may have expired, or was erased with its account"));
    }

    @Override
    public InputStream open(StoredFile file) {
        Row row = requireFinished(file);
        var cipher = new FileCipher(file, row.salt());
        long chunks = Math.ceilDiv(row.size().orElseThrow(), FileLimits.CHUNK_OCTETS);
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
                    chunk = new ByteArrayInputStream(ChunkedFiles.this.read(cipher, next));
                    next++;
                }
                return chunk;
            }
        };
    }

    @Override
    public void assign(StoredFile file, AccountId account) {
        String name = new FileCipher(file).name();
        rows.sliceOf(name).withOwners(_ -> Optional.of(account)).rewrite(name);
    }

    /** Whoever has its key may delete a file whose owner cannot be read. */
    void delete(Caller caller, StoredFile file) {
        requireAccess(caller, rows.findIfSound(new FileCipher(file).name()));
        delete(file);
    }

    @Override
    public void delete(StoredFile file) {
        delete(new FileCipher(file).name());
    }

    void delete(String name) {
        Optional<Table.Scanned<Row>> found = rows.inspect(name);
        Optional<Row> row = found.flatMap(Table.Scanned::value);
        if (found.isPresent()) {
            BlobId blob = FileCipher.blob(name);
            blobs.delete(blob, row.map(Row::chunks).orElseGet(() -> boundOfChunks(blob)));
        }
        rows.delete(name);
        row.ifPresent(it -> changeList(it.owner(), names -> names.remove(name)));
    }

    /** At most twice their number. Tries the highest first, as a deletion may have broken off. */
    private int boundOfChunks(BlobId blob) {
        int probe = Integer.highestOneBit((int) (FileLimits.OCTETS / FileLimits.CHUNK_OCTETS));
        while (probe > 0 && !hasChunk(blob, probe)) {
            probe /= 2;
        }
        return Math.max(1, 2 * probe);
    }

    private boolean hasChunk(BlobId blob, int chunk) {
        try {
            var _ = blobs.getUnencrypted(blob, chunk);
            return true;
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.NO_SUCH_MESSAGE, MailError.CORRUPTION);
            return failure.error() == MailError.CORRUPTION;
        }
    }

    private Table<Owned> listOf(String owner) {
        return new Table<>(registry, FileSections.OWNED.at(owner), Owned.class);
    }

    /** The files in a caller's list. */
    private List<Table.Scanned<Row>> listed(String owner) {
        List<Table.Scanned<Row>> found = new ArrayList<>();
        listOf(owner).deleteIfDamaged(OWNED);
        for (String name : listOf(owner).find(OWNED).map(Owned::files).orElse(List.of())) {
            rows.inspect(name)
                    .ifPresentOrElse(
                            found::add, () -> changeList(owner, names -> names.remove(name)));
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

    /** Returns the number of files that the caller had. The operator also deletes damaged ones. */
    int deleteAll(Caller owner) {
        Set<String> own = new HashSet<>();
        listed(owner.key()).forEach(it -> own.add(it.name()));
        (owner.isOperator() ? rows.tablesOfAll() : Stream.of(rows.unsliced()))
                .flatMap(it -> it.scan(FileLimits.PAGE))
                .filter(it ->
                        it.value()
                                .map(row -> row.owner().equals(owner.key()))
                                .orElse(it.isDamaged() && owner.isOperator()))
                .forEach(it -> own.add(it.name()));
        own.forEach(this::delete);
        changeList(owner.key(), names -> names.removeAll(own));
        return own.size();
    }

    /**
     * Deletes the files of a slice that have expired or are damaged. The last slice includes those
     * of version 0.3.
     */
    public void sweep(DirectorySlice slice) {
        sweep(rows.slice(slice));
        if (slice.equals(DirectorySlice.ALL.getLast())) {
            sweep(rows.unsliced());
        }
    }

    boolean hasExpired(Instant expires) {
        return Clocks.steady(clock).isOlder(expires.minus(FileLimits.AGE), FileLimits.AGE);
    }

    private void sweep(Table<Row> table) {
        table.scan(FileLimits.PAGE)
                .filter(it ->
                        it.value().map(row -> hasExpired(row.expires())).orElse(it.isDamaged()))
                .forEach(it -> delete(it.name()));
    }

    /** For rotations. */
    public Stream<PassingSection> sections() {
        return DirectorySlice.ALL.stream()
                .map(it ->
                        new PassingSection(
                                FileSections.FILES.at(it.index()),
                                rows.slice(it),
                                this::label,
                                this::delete));
    }

    private String label(String name) {
        return rows.findIfSound(name).map(it -> "file " + it.name()).orElse("a file");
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
                            privateRight,
                            cipher.salt());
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
