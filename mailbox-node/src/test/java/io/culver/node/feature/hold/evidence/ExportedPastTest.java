package io.culver.node.feature.hold.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.file.Volume;
import io.culver.mailbox.codec.RetainedPast;
import io.culver.mailbox.codec.RootCodec;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.ingest.ContentWriter;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.NewContent;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.DomainName;
import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.model.Origin;
import io.culver.node.feature.hold.Custodian;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.file.DeleteOwnFiles;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ExportedPastTest extends OneCustodian {
    @Test
    void hasEachMessageOnceWithItsFoldersAndItsDeletion() {
        append(mail("gone"));
        copyTo("Old");
        empty("INBOX");
        append(mail("kept"));
        copyTo("Work");
        execute(new Request.DeleteMailbox(new MailboxName("Old")));
        var head = store.accountLog().head(ada.id());

        Findings result = export();
        Unzipped files = open(result);

        assertTrue(result.complete());
        assertEquals(List.of(mail("gone"), mail("kept")), files.texts(".eml"));
        assertEquals(
                List.of(
                        "deleted||INBOX\nOld|" + clock.instant() + "|login password Phone",
                        "present|INBOX\nWork|||"),
                files.rows(
                        "index.csv",
                        "state",
                        "folders",
                        "earlier_folders",
                        "deleted",
                        "deleted_by"));
        assertEquals(
                "delete|Old|1|Phone",
                files.rows("history.csv", "kind", "folders", "messages", "program").getLast());
        assertEquals(List.of("open|2|2"), files.rows("accounts.csv", "state", "examined", "found"));
        assertEquals(head, store.accountLog().head(ada.id()));
    }

    @Test
    void readsAllLivesOfAMovedAndOfADeletedAccount() {
        append(mail("first life"));
        empty("INBOX");
        node.core().mail().lives().begin(ada.id(), Optional.empty());
        append(mail("second life"));
        List<String> both = List.of(mail("first life"), mail("second life"));

        owners().statuses().hold(ada.id());
        assertEquals(both, open(export()).texts(".eml"));
        assertEquals(List.of("moved"), open(export()).rows("gaps.csv", "reason"));

        owners().statuses().close(ada.id());
        assertEquals(both, open(export()).texts(".eml"));
        assertEquals(List.of("deleted"), open(export()).rows("accounts.csv", "state"));
    }

    @Test
    void findsMessagesThatAreOlderThanTheRetainedEntries() {
        append(mail("old"));
        owners().retention().dropPast(ada.id());
        empty("INBOX");
        assertEquals(
                List.of("old|deleted|INBOX"),
                open(export()).rows("index.csv", "subject", "state", "earlier_folders"));
    }

    @Test
    void followsFewMessagesAtATimeAndIgnoresLaterChanges() {
        List<EmailId> all = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            all.add(append(mail("m" + i)));
        }
        var past =
                new WholePast(
                        owners().shipped(ada.id()),
                        Instant.MIN,
                        owners().lastChange(ada.id()),
                        evidence.sources().groups(),
                        () -> {});
        List<List<EmailId>> seen = new ArrayList<>();
        past.traces(
                3,
                some -> {
                    seen.add(
                            some.stream()
                                    .filter(it -> it.state() == Trace.State.PRESENT)
                                    .map(Trace::email)
                                    .toList());
                    append(mail("later"));
                    empty("INBOX");
                });
        assertEquals(List.of(all.subList(0, 3), all.subList(3, 6), all.subList(6, 7)), seen);
    }

    @Test
    void marksAListOfFoldersThatIsCut() {
        append(mail("everywhere"));
        for (int i = 0; i <= EvidenceLimits.FOLDERS; i++) {
            copyTo("F" + i);
        }
        List<String> folders =
                open(export()).rows("index.csv", "folders").getFirst().lines().toList();
        assertEquals(EvidenceLimits.FOLDERS, folders.indexOf("…"));
    }

    @Test
    void tellsWhatWasSweptBeforeTheHoldFromWhatIsLost() {
        EmailId swept = append(mail("swept"));
        empty("INBOX");
        ada = custodian(ada.id(), ada.login(), clock.instant());
        store.messages().delete(ada.id(), swept);
        assertTrue(export().complete());

        EmailId lost = append(mail("lost"));
        empty("INBOX");
        store.messages().delete(ada.id(), lost);
        Findings result = export();

        assertFalse(result.complete());
        assertEquals(List.of(1L, 1L), List.of(result.swept(), result.unreadable()));
        assertEquals(
                List.of(new Gap(ada.login(), Optional.of(lost), Gap.Reason.MISSING)),
                result.gaps());
        assertEquals(List.of("swept", "missing"), open(result).rows("gaps.csv", "reason"));
        assertTrue(open(result).texts("summary.txt").getFirst().contains("INCOMPLETE"));
    }

    @Test
    @Tag("slow")
    void writesNoPartOfALargeMessageThatIsDamaged() {
        String large =
                mail("large") + "0123456789abcd\r\n".repeat(EvidenceLimits.BUFFERED_OCTETS / 16);
        EmailId damaged = append(large);
        append(large);
        store.blobs()
                .putUnencrypted(ContentBlob.of(ada.id(), damaged), 30, Octets.wrap(new byte[50]));

        Findings result = export();

        assertEquals(
                List.of(new Gap(ada.login(), Optional.of(damaged), Gap.Reason.DAMAGED)),
                result.gaps());
        assertEquals(List.of(large), open(result).texts(".eml"));
    }

    @Test
    void refusesOctetsThatAreNotThoseOfTheArrival() {
        EmailId email = append(mail("changed"));
        MessageMeta it =
                Objects.requireNonNull(
                                store.messages().get(ada.id(), List.of(email)).found().get(email))
                        .decode();
        var other =
                new MessageMeta(
                        it.blob(),
                        it.size(),
                        "0".repeat(64),
                        it.envelope(),
                        it.structure(),
                        it.header(),
                        it.sentDate(),
                        it.preview());
        hook =
                (name, _, call) ->
                        name.equals("MessageStore.get")
                                ? Optional.of(
                                        new MetaPage(
                                                Map.of(email, StoredMeta.of(other)), Set.of(), 1))
                                : call.get();
        assertEquals(List.of("damaged"), open(export()).rows("gaps.csv", "reason"));
    }

    @Test
    void salvagesTheMailOfADamagedLog() {
        append(mail("deleted"));
        empty("INBOX");
        node.core().mail().lives().begin(ada.id(), Optional.empty());
        append(mail("present"));
        ObjectId root =
                store.accountLog().head(ada.id()).orElseThrow().checkpoint().orElseThrow().root();
        List<RetainedPast.Archive> archives =
                RootCodec.decode(store.snapshots().get(ada.id(), root), root).retained().archives();
        store.snapshots().delete(ada.id(), List.of(archives.getFirst().id()));

        Findings result = export();

        assertFalse(result.complete());
        assertEquals(List.of("log_damaged"), open(result).rows("gaps.csv", "reason"));
        assertEquals(
                List.of("deleted|unknown", "present|present"),
                open(result).rows("index.csv", "subject", "state"));
    }

    @Test
    void hasContentsThatAreNewerThanARestoredLog() {
        EmailId skipped = node.core().mail().lives().begin(ada.id(), Optional.empty()).nextEmail();
        byte[] octets = mail("newer").getBytes(StandardCharsets.UTF_8);
        var size = new DataSize(octets.length);
        var content =
                new ContentWriter(
                        store.blobs(),
                        ada.id(),
                        new PendingWrites(Runnable::run),
                        ContentBlob.of(ada.id(), skipped),
                        size,
                        store.messages().keepsOctets(size));
        content.write(ByteBuffer.wrap(octets));
        store.messages().put(ada.id(), new NewContent(skipped, content.finish(), content.whole()));

        assertEquals(
                List.of("newer|unknown|"),
                open(export()).rows("index.csv", "subject", "state", "received"));
    }

    @Test
    void hidesOtherDomainsAndTheOlderPastFromTheOfficerOfOneDomain() {
        append(mail("zebra"));
        empty("INBOX");
        append(mail("gone"));
        ada = custodian(ada.id(), ada.login(), clock.instant());
        var stranger = new Origin.Operator(Optional.of(new LoginName("zed@zebra.example")), false);
        var expunge =
                new Request.Expunge(mailbox("INBOX").id(), mailbox("INBOX").messages().uids());
        CallOrigin.during(
                stranger,
                () -> owners().owner(ada.id()).execute(new OpId(new UUID(1, 1)), expunge));
        var officer =
                new Caller(
                        "officer",
                        Optional.empty(),
                        Optional.empty(),
                        Set.of(Right.LOOKUP, Right.HOLDS),
                        Set.of(new DomainName("example.org")),
                        false,
                        Optional.empty());

        Unzipped files =
                open(
                        evidence.collect(
                                new Order(
                                        "case",
                                        officer,
                                        List.of(ada),
                                        Query.ALL,
                                        true,
                                        List.of(),
                                        Optional.empty()),
                                _ -> {}));

        assertEquals(List.of(mail("gone")), files.texts(".eml"));
        assertEquals(List.of("expunge"), files.rows("history.csv", "kind"));
        assertFalse(files.toString().contains("zebra"));
        assertEquals(
                List.of("login password Phone", "administrator zed@zebra.example"),
                open(export()).rows("index.csv", "deleted_by"));
    }

    @Test
    void saysThatTheHoldCameTooLate() {
        append(mail("left"));
        ada =
                new Custodian(
                        ada.id(),
                        ada.login(),
                        ada.hold().map(it -> it.keeping(Instant.EPOCH, true)));
        Findings found = export();
        assertFalse(found.complete());
        assertEquals(List.of("late"), open(found).rows("gaps.csv", "reason"));
        assertEquals(List.of(mail("left")), open(found).texts(".eml"));
    }

    @Test
    void namesAnAccountThatIsGone() {
        ada = custodian(new AccountId(new UUID(1, 1)), ada.login(), Instant.EPOCH);
        assertFalse(export().complete());
        assertEquals(
                List.of("ada@example.org|log_missing", "ada@example.org|readdressed"),
                open(export()).rows("gaps.csv", "custodian", "reason"));
    }

    @Test
    void keepsNamesOutOfPathsAndFormulasOutOfCells() {
        append(mail("=?UTF-8?Q?=3D1+1_=22Gr=C3=BC=C3=9Fe=22,?="));
        copyTo("..\\x"); // no folder can have the name ../x
        ada = custodian(ada.id(), new LoginName("../x"), Instant.EPOCH);

        Unzipped files = open(export());

        assertEquals(
                List.of("../x|_._x_" + ada.id() + "/M1.eml|INBOX\n..\\x|'=1+1 \"Grüße\","),
                files.rows("index.csv", "custodian", "file", "folders", "subject"));
        assertTrue(files.files().keySet().stream().noneMatch(it -> it.contains("..")));
        assertEquals(
                "\"a;'=1\n'@b\t'-2\",\"' +1\",\"''x\",\"a-b\"\r\n",
                new String(Csv.line("a;=1\n@b\t-2", " +1", "'x", "a-b"), StandardCharsets.UTF_8));
    }

    @Test
    void leavesNoFileIfTheStoreIsAwayHalfWay() {
        var noise = new byte[400_000];
        new Random(1).nextBytes(noise);
        append(mail("several chunks") + Base64.getMimeEncoder().encodeToString(noise));
        var reads = new AtomicInteger();
        hook =
                (name, _, call) -> {
                    if (name.equals("MessageStore.get") && reads.incrementAndGet() == 2) {
                        throw new MailException(MailError.UNAVAILABLE, "away");
                    }
                    return call.get();
                };
        var twice =
                new Order(
                        "case",
                        Caller.OPERATOR,
                        List.of(ada, ada),
                        Query.ALL,
                        true,
                        List.of(),
                        Optional.empty());
        List<Findings> progress = new ArrayList<>();

        assertEquals(
                MailError.UNAVAILABLE,
                assertThrows(MailException.class, () -> evidence.collect(twice, progress::add))
                        .error());

        assertEquals(1, progress.getLast().found());
        assertFalse(progress.getLast().complete());
        assertEquals(0, node.node.dispatcher().run(new DeleteOwnFiles(), Caller.OPERATOR).files());
    }

    @Test
    void stopsBeforeTheDiskIsFull() {
        var full = new Volume(data.resolve("without room").toFile(), 1L << 40);
        var pace = new Pace(full, () -> {});
        pace.count(new byte[EvidenceLimits.STEP_OCTETS - 1]);
        assertEquals(
                MailError.LIMIT,
                assertThrows(MailException.class, () -> pace.count(new byte[1])).error());
    }

    @Test
    void namesADiskThatCannotBeWritten() {
        evidence = new Evidence(evidence.sources(), evidence.files(), data.resolve("gone"), clock);
        assertEquals(MailError.CANNOT, assertThrows(MailException.class, this::export).error());
    }
}
