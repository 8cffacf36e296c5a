package io.culver.search;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.SearchCriteria;
import io.culver.proto.routing.Nodes;
import io.culver.search.copy.CopySettings;
import io.culver.search.copy.MemoryCopies;
import io.culver.search.grpc.GrpcKeySource;
import io.culver.search.index.CrashedConversions;
import io.culver.search.index.CrashedConversions.Remains;
import io.culver.search.index.IndexKey;
import io.culver.search.index.KeySource;
import io.culver.search.ingest.MemoryFeed;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.lucene.store.FSDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A search node whose indexes have keys. */
@Tag("slow")
class EncryptedNodeTest {
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));
    private static final AccountId BOB = new AccountId(new UUID(0, 2));
    private static final String WORD = "qvxzjkwbhgf";
    private static final SearchCriteria WANTED = new SearchCriteria.Body(WORD);
    private static final IndexKey KEY = new IndexKey(Octets.wrap(new byte[32]), 1);
    private static final String INDEXED = "search_indexed_messages_total";

    @TempDir private Path folder;
    private final MemoryFeed feed = new MemoryFeed();
    private final MemoryCopies copies = new MemoryCopies();
    private final ModSeq head = feed.append(ANNE, "Subject: one\r\n\r\n" + WORD);

    /** Has one key for all accounts, but for one that may lack it. */
    private record Keys(Optional<AccountId> lacking) implements KeySource {
        Keys(AccountId... lacking) {
            this(Stream.of(lacking).findAny());
        }

        @Override
        public boolean isEncrypted() {
            return true;
        }

        @Override
        public Optional<IndexKey> find(AccountId account, Optional<Long> used) {
            if (lacking.equals(Optional.of(account))) {
                throw Cause.MISSING_KEY.refusal();
            }
            return Optional.of(KEY);
        }
    }

    /** Has the key, but fails the request with which each round of conversions begins. */
    private record WithoutConversions() implements KeySource {
        @Override
        public boolean isEncrypted() {
            throw new MailException(MailError.UNAVAILABLE, "The mailbox node is away");
        }

        @Override
        public Optional<IndexKey> find(AccountId account, Optional<Long> used) {
            return Optional.of(KEY);
        }
    }

    private SearchRig start(KeySource keys) throws IOException {
        return startOn(folder, keys);
    }

    private void index(KeySource keys, AccountId account) throws IOException {
        try (var node = start(keys)) {
            assertEquals(List.of(1L), node.find(account, WANTED, head));
        }
    }

    private static List<String> contents(Path root, AccountId account) throws IOException {
        try (Stream<Path> files = Files.list(root.resolve(account.toString()))) {
            List<String> contents = new ArrayList<>();
            for (Path file : files.sorted().toList()) {
                contents.add(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
            return contents;
        }
    }

    private static boolean isPlain(Path root, AccountId account) throws IOException {
        return contents(root, account).stream().anyMatch(it -> it.contains(WORD));
    }

    @Test
    void aCopyIsPlainToItsStoreAndEncryptedAgainWhenItIsDownloaded() throws IOException {
        try (var node = new SearchRig(SearchRig.config(folder), feed, copies, new Keys())) {
            assertEquals(List.of(1L), node.find(ANNE, WANTED, head));
            eventually(() -> copies.find(ANNE).copy().isPresent());
        }
        assertFalse(isPlain(folder, ANNE));
        for (KeySource keys : List.of(KeySource.NONE, new Keys())) {
            Path next = Files.createTempDirectory(folder, "next");
            try (var node = new SearchRig(SearchRig.config(next), feed, copies, keys)) {
                assertEquals(List.of(1L), node.find(ANNE, WANTED, head));
                assertEquals(0, node.metric(INDEXED));
            }
            assertEquals(!keys.isEncrypted(), isPlain(next, ANNE));
        }
    }

    @Test
    void aSearchWithoutTheKeyIsRefusedAndChangesNoFile() throws IOException {
        index(new Keys(), ANNE);
        List<String> before = contents(folder, ANNE);
        try (var node = start(new Keys(ANNE))) {
            for (var criteria :
                    List.of(WANTED, new SearchCriteria.Fuzzy(new SearchCriteria.Body(WORD)))) {
                var refusal =
                        assertThrows(
                                StatusRuntimeException.class,
                                () -> node.find(ANNE, criteria, head));
                assertEquals(Status.Code.UNAVAILABLE, refusal.getStatus().getCode());
            }
        }
        assertEquals(before, contents(folder, ANNE));
    }

    @Test
    void damageInAHeaderOrBehindItIsMended() throws IOException {
        index(new Keys(), ANNE);
        Path file = folder.resolve(ANNE + "/_0.cfs");
        for (int at : List.of(0, 8, 16, 200)) {
            byte[] octets = Files.readAllBytes(file);
            octets[at] ^= 1;
            Files.write(file, octets);
            try (var node = start(new Keys())) {
                assertEquals(List.of(1L), node.find(ANNE, WANTED, head));
                assertEquals(1, node.metric(INDEXED));
            }
            assertFalse(isPlain(folder, ANNE));
        }
    }

    @Test
    void anUnusedIndexIsConvertedBesideOneWithoutAKeyAndStaysUnused() throws IOException {
        feed.append(BOB, "Subject: one\r\n\r\n" + WORD);
        index(KeySource.NONE, ANNE);
        index(KeySource.NONE, BOB);
        Path index = folder.resolve(BOB.toString());
        FileTime lastUsed = FileTime.fromMillis(1_000_000);
        Files.setLastModifiedTime(index, lastUsed);
        try (var node = start(new Keys(ANNE))) {
            eventually(() -> node.countPlain() == 1);
            assertEquals(0, node.metric(INDEXED));
        }
        assertTrue(isPlain(folder, ANNE));
        assertFalse(isPlain(folder, BOB));
        assertEquals(lastUsed, Files.getLastModifiedTime(index));
    }

    /** The index has all mail, of which only the first message has the word. */
    private List<Remains> crashInEachStepOfAConversion() throws IOException {
        ModSeq second = feed.append(ANNE, "Subject: two\r\n\r\nOther words");
        try (var node = start(KeySource.NONE)) {
            assertEquals(List.of(1L), node.find(ANNE, WANTED, second));
        }
        Path index = folder.resolve(ANNE.toString());
        long files = contents(folder, ANNE).stream().filter(it -> !it.isEmpty()).count();
        List<Remains> all = CrashedConversions.of(index, KEY);
        assertEquals(5 * files, all.size(), "four lengths of each new file, and its renaming");
        return all;
    }

    private Path diskWith(Remains remains) throws IOException {
        Path disk = Files.createTempDirectory(folder, "crashed");
        remains.writeTo(disk.resolve(ANNE.toString()));
        return disk;
    }

    private SearchRig startOn(Path disk, KeySource keys) throws IOException {
        return new SearchRig(
                SearchRig.config(disk).withCopies(CopySettings.NONE), feed, copies, keys);
    }

    private static Set<String> names(Path root) throws IOException {
        return Set.of(FSDirectory.listAll(root.resolve(ANNE.toString())));
    }

    @Test
    void aConversionContinuesAfterACrashInAnyStepWithoutReadingMail() throws IOException {
        for (Remains remains : crashInEachStepOfAConversion()) {
            Path disk = diskWith(remains);
            try (var node = startOn(disk, new Keys())) {
                eventually(() -> node.countPlain() == 0);
                assertEquals(List.of(1L), node.find(ANNE, WANTED, head), remains.crash());
                assertEquals(0, node.metric(INDEXED), remains.crash());
            }
            assertFalse(isPlain(disk, ANNE), remains.crash());
            assertFalse(
                    CrashedConversions.hasPlainFiles(disk.resolve(ANNE.toString())),
                    remains.crash());
            assertEquals(names(folder), names(disk), remains.crash());
        }
    }

    /** Merges may replace all plain files first, and then no conversion tidies up. */
    @Test
    void anIndexThatIsOpenedAfterSuchACrashIsRightAndLosesTheUnfinishedFile() throws IOException {
        for (Remains remains : crashInEachStepOfAConversion()) {
            Path disk = diskWith(remains);
            try (var node = startOn(disk, new WithoutConversions())) {
                assertEquals(List.of(1L), node.find(ANNE, WANTED, head), remains.crash());
                assertEquals(0, node.metric(INDEXED), remains.crash());
            }
            assertEquals(names(folder), names(disk), remains.crash());
        }
    }

    @Test
    void aMailboxNodeThatKnowsNoKeysCannotMakeAnIndexObsolete() throws IOException {
        try (var other = start(KeySource.NONE)) {
            var keys = new GrpcKeySource(Nodes.one(other.channel()));
            assertFalse(keys.isEncrypted());
            assertEquals(Optional.empty(), keys.find(ANNE, Optional.empty()));
            var refusal = assertThrows(MailException.class, () -> keys.find(ANNE, Optional.of(1L)));
            assertEquals(MailError.UNAVAILABLE, refusal.error());
        }
    }
}
