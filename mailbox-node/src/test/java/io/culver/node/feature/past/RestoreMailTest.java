package io.culver.node.feature.past;

import static io.culver.mailbox.domain.Story.uids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.directory.Groups;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.domain.Story;
import io.culver.mailbox.ingest.ContentWriter;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.OwnerRig;
import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.Actor;
import io.culver.model.AnnotationName;
import io.culver.model.Attempt;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import io.culver.node.feature.past.history.AccountHistory;
import io.culver.node.feature.past.history.RecoveryRun;
import io.culver.node.feature.past.history.RestoreMail;
import io.culver.testkit.ManualClock;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Deleted mail is restored into other mailboxes, with the same content and new UIDs. */
class RestoreMailTest {
    private static final UidSet ALL = uids(1, Uid.MAX);
    private static final MailboxName INTO = new MailboxName("Restored");
    private static final RestoreMail.DeletedMessageFilter ANY =
            new RestoreMail.DeletedMessageFilter(
                    Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    private static final Actor FRED = new Actor.Guest(new AccountId(new UUID(2, 1)));
    private static final Actor CHRIS = new Actor.Guest(new AccountId(new UUID(2, 2)));

    private final ManualClock clock = new ManualClock();
    private final OwnerRig rig = new OwnerRig(11).with(clock).retaining(Duration.ofDays(14));
    private final AccountOwners node = rig.node();
    private final RestoreMail past = PastRig.restoring(rig, node);

    private AccountOwner owner() {
        return node.owner(OwnerRig.ACCOUNT);
    }

    private MailboxState mailbox(String name) {
        return owner().current().mailbox(new MailboxName(name)).orElseThrow();
    }

    private static List<NewMessage> messages(MailboxState mailbox) {
        return NewMessage.all(mailbox.messages());
    }

    private void execute(Request request) {
        owner().execute(rig.newOp(), request);
        clock.advance(Duration.ofMinutes(1));
    }

    private void fill(String name, int count) {
        rig.create(owner(), name);
        rig.append(owner(), name, count);
        clock.advance(Duration.ofMinutes(1));
    }

    private void expunge(String name, UidSet uids) {
        MailboxId id = mailbox(name).id();
        execute(new Request.StoreFlags(id, uids, Story.add(Flag.DELETED.name())));
        execute(new Request.Expunge(id, uids));
    }

    private record Restored(MailboxName mailbox, long messages) {}

    private List<Restored> restore(Instant time, String... mailbox) {
        Optional<MailboxName> only = List.of(mailbox).stream().findFirst().map(MailboxName::new);
        return past
                .restore(OwnerRig.ACCOUNT, time, only, INTO, RecoveryRun.QUIET)
                .mailboxes()
                .stream()
                .map(it -> new Restored(it.name(), it.restored()))
                .toList();
    }

    private static void assertRefused(MailError error, Executable step) {
        assertEquals(error, assertThrows(MailException.class, step).error());
    }

    @Test
    void expungedMailIsRestoredAsItWasWithTheSameEmailIds() {
        fill("a", 5);
        execute(new Request.StoreFlags(mailbox("a").id(), uids(2, 3), Story.add("k")));
        List<NewMessage> before = messages(mailbox("a"));
        Instant then = clock.instant();
        clock.advance(Duration.ofHours(1));
        expunge("a", uids(1, 4));

        var restored = restore(then);

        assertEquals(List.of(new Restored(new MailboxName("Restored/a"), 5)), restored);
        List<NewMessage> after = messages(mailbox("Restored/a"));
        assertEquals(before.subList(0, 4), after.subList(0, 4));
        assertNotEquals(before.getLast().email(), after.getLast().email());
        assertNotEquals(before.getLast().thread(), after.getLast().thread());
        assertEquals(1, mailbox("a").messages().count());
        assertEquals(UidSet.of(new Uid(1), new Uid(5)), mailbox("Restored/a").messages().uids());
    }

    @Test
    void completesAFolderThatAnEarlierVersionHasBegun() {
        fill("a", 3);
        Instant then = clock.instant();
        clock.advance(Duration.ofHours(1));
        rig.create(owner(), "Restored/a");
        execute(
                new Request.CopyMessages(
                        mailbox("a").id(), uids(1, 1), new MailboxName("Restored/a")));

        assertEquals(2, restore(then).getFirst().messages());
    }

    /** The restored mailbox is private. Moved back, its messages are as before for everybody. */
    @Test
    void allUsersGetTheirOwnSeenAgain() {
        fill("a", 6);
        setOwnSeen("a");
        MailboxId id = mailbox("a").id();
        var anyone = new AclIdentifier.Anyone();
        var rights = new RightsChange.Replace(Rights.parse("lrs"));
        execute(new Request.SetAcl(new MailboxName("a"), anyone, false, rights));
        expunge("a", uids(2, 2));
        mark(new Actor.Owner(), id, uids(3, 4));
        mark(FRED, id, uids(4, 6));
        mark(CHRIS, id, uids(1, 1));
        Instant then = clock.instant();
        clock.advance(Duration.ofHours(1));
        mark(CHRIS, id, ALL);
        rig.create(owner(), "Restored");
        setOwnSeen("Restored"); // which new mailboxes inherit

        restore(then, "a");

        MailboxState restored = mailbox("Restored/a");
        assertEquals(
                List.of(uids(2, 3), uids(3, 5), uids(1, 1), UidSet.EMPTY),
                Stream.of(
                                new Actor.Owner(),
                                FRED,
                                CHRIS,
                                new Actor.Guest(new AccountId(UUID.randomUUID())))
                        .map(it -> seen(restored.as(it)))
                        .toList());
        assertEquals(Rights.NONE, restored.acl().rightsOf(FRED));
    }

    private void setOwnSeen(String mailbox) {
        Octets no = Octets.wrap("false".getBytes(StandardCharsets.US_ASCII));
        execute(
                new Request.SetMetadata(
                        Optional.of(new MailboxName(mailbox)),
                        Map.of(AnnotationName.SHARED_SEEN, Optional.of(no))));
    }

    private void mark(Actor user, MailboxId mailbox, UidSet uids) {
        var request = new Request.StoreFlags(mailbox, uids, Story.add("\\Seen"));
        owner().execute(Attempt.first(rig.newOp()), user, request);
    }

    private static UidSet seen(MailboxState mailbox) {
        UidSet.Builder seen = UidSet.builder();
        mailbox.messages().select(ALL).stream()
                .flatMap(SelectedRows::stream)
                .filter(it -> it.flags().contains(Flag.SEEN))
                .forEach(it -> seen.add(it.uid()));
        return seen.build();
    }

    @Test
    void restoresSieveScriptsThatHaveChanged() {
        fill("a", 1);
        var work = new ScriptName("work");
        putScript("work", "keep;");
        putScript("away", "stop;");
        execute(new Request.SetMetadata(Optional.empty(), scripts().activate(work)));
        Instant then = clock.instant();
        clock.advance(Duration.ofHours(1));
        putScript("work", "discard;");

        restore(then);

        assertEquals(
                Map.of(
                        work,
                        "discard;",
                        new ScriptName("away"),
                        "stop;",
                        new ScriptName("Restored/work"),
                        "keep;"),
                scripts().texts());
        assertEquals(Optional.of(work), scripts().active());
    }

    @Test
    void shortensTheLongestNamesOfScripts() {
        fill("a", 1);
        List<String> names = List.of("😀".repeat(127) + "a", "😀".repeat(127) + "b");
        names.forEach(it -> putScript(it, "keep;"));
        Instant then = clock.instant();
        clock.advance(Duration.ofHours(1));
        names.forEach(it -> putScript(it, "stop;"));

        restore(then);

        assertEquals(
                List.of("keep;", "keep;", "stop;", "stop;"),
                List.copyOf(scripts().texts().values()));
    }

    private UserScripts scripts() {
        return UserScripts.of(owner().current().annotations().values());
    }

    private void putScript(String name, String text) {
        var put = scripts().put(new ScriptName(name), text);
        execute(new Request.SetMetadata(Optional.empty(), put));
    }

    @Test
    void restoresMailboxesUnderTheirFormerNames() {
        fill("a", 2);
        fill("b/c", 3);
        Instant then = clock.instant();
        clock.advance(Duration.ofHours(1));
        execute(new Request.DeleteMailbox(new MailboxName("a")));
        execute(new Request.RenameMailbox(new MailboxName("b"), new MailboxName("d")));

        restore(then);

        assertEquals(2, mailbox("Restored/a").messages().count());
        assertEquals(0, mailbox("Restored/b").messages().count());
        assertEquals(3, mailbox("Restored/b/c").messages().count());
        assertEquals(3, mailbox("d/c").messages().count());
    }

    @Test
    void changesNoExistingMailAndRestoresAllOrNothing() {
        fill("a", 2);
        fill("b", 2);
        Instant then = clock.instant();
        clock.advance(Duration.ofHours(1));
        assertRefused(MailError.NO_SUCH_MAILBOX, () -> restore(then, "c"));
        restore(then, "a");
        AccountState before = owner().current();

        assertRefused(MailError.ALREADY_EXISTS, () -> restore(then, "a"));
        rig.append(owner(), "Restored/a", 1); // now it is no interrupted restore
        assertRefused(MailError.ALREADY_EXISTS, () -> restore(then));
        execute(new Request.SetQuota(Map.of(QuotaResource.MESSAGE, new QuotaSetting.AtMost(7))));
        assertRefused(MailError.OVER_QUOTA, () -> restore(then, "b"));
        execute(new Request.SetQuota(Map.of(QuotaResource.MESSAGE, new QuotaSetting.Unlimited())));
        execute(new Request.SetQuota(Map.of(QuotaResource.MAILBOX, new QuotaSetting.AtMost(6))));
        var folder = new MailboxName("r");
        assertRefused(
                MailError.OVER_QUOTA,
                () ->
                        past.restore(
                                OwnerRig.ACCOUNT,
                                then,
                                Optional.empty(),
                                folder,
                                RecoveryRun.QUIET));

        assertEquals(before.list(), owner().current().list());
        assertTrue(owner().current().mailbox(new MailboxName("Restored/b")).isEmpty());
    }

    /** Each life leaves an archive that is never merged. */
    @Test
    @Tag("slow")
    void undeletesTheOldestMessageAfterMoreThanAThousandArchives() {
        fill("a", 1);
        EmailId oldest = messages(mailbox("a")).getFirst().email();
        storeContent(oldest);
        expunge("a", ALL);
        for (int i = 0; i < 1_034; i++) {
            clock.advance(Duration.ofMinutes(5));
            var _ = node.wholeState(OwnerRig.ACCOUNT).beginLife(Optional.empty(), _ -> {});
        }
        sweepDaily(2);

        assertEquals(1, past.undelete(OwnerRig.ACCOUNT, ANY, INTO, RecoveryRun.QUIET).messages());
        assertEquals(oldest, messages(mailbox("Restored")).getFirst().email());
        assertTrue(rig.retained().archives().size() > 1_024);
        sweepDaily(16);
        assertTrue(rig.retained().archives().size() < 20);
    }

    @Test
    void undeletedContentsOutlastTheRetentionOfTheirExpunge() {
        fill("a", 2);
        List<EmailId> emails = messages(mailbox("a")).stream().map(NewMessage::email).toList();
        emails.forEach(this::storeContent);
        expunge("a", uids(1, 1));
        sweepDaily(10);

        assertEquals(1, past.undelete(OwnerRig.ACCOUNT, ANY, INTO, RecoveryRun.QUIET).messages());
        expunge("a", uids(2, 2));
        sweepDaily(25);

        assertEquals(
                Set.of(emails.getFirst()),
                rig.store().messages().get(OwnerRig.ACCOUNT, emails).found().keySet());
    }

    private void storeContent(EmailId email) {
        byte[] octets = "Subject: hello\r\n\r\nworld\r\n".getBytes(StandardCharsets.US_ASCII);
        var writes = new PendingWrites(Runnable::run);
        var writer =
                new ContentWriter(
                        rig.store().blobs(),
                        OwnerRig.ACCOUNT,
                        writes,
                        new BlobId(new UUID(77, email.value())),
                        new DataSize(octets.length),
                        false);
        writer.write(ByteBuffer.wrap(octets));
        rig.store().messages().put(OwnerRig.ACCOUNT, email, writer.finish());
        writes.await();
    }

    private void sweepDaily(int days) {
        for (int i = 0; i < days; i++) {
            clock.advance(Duration.ofDays(1));
            node.retention().sweep(OwnerRig.ACCOUNT);
        }
    }

    @Test
    void refusesTimesBeforeTheRetention() {
        fill("a", 2);
        Instant then = clock.instant();
        clock.advance(Duration.ofDays(15));

        assertRefused(MailError.CANNOT, () -> restore(then));
        assertRefused(
                MailError.CANNOT,
                () ->
                        past.undelete(
                                OwnerRig.ACCOUNT,
                                new RestoreMail.DeletedMessageFilter(
                                        Optional.empty(),
                                        Optional.of(then),
                                        Optional.empty(),
                                        Optional.empty()),
                                INTO,
                                RecoveryRun.QUIET));
    }

    @Test
    void manyMessagesAreRestoredInSeveralEntries() {
        rig.create(owner(), "a");
        for (int i = 0; i < 5; i++) {
            rig.append(owner(), "a", 1000);
        }
        Instant then = clock.instant();
        clock.advance(Duration.ofHours(1));
        execute(new Request.DeleteMailbox(new MailboxName("a")));

        restore(then);

        assertEquals(5000, mailbox("Restored/a").messages().count());
    }

    @Test
    void restoresDeletedMessagesOnceWithoutTheDeletedFlag() {
        fill("a", 4);
        fill("b", 2);
        execute(new Request.CopyMessages(mailbox("a").id(), uids(1, 1), new MailboxName("b")));
        expunge("a", uids(1, 3));
        execute(new Request.DeleteMailbox(new MailboxName("b")));

        // Five messages left a or b; one of them was in both.
        assertEquals(5, past.undelete(OwnerRig.ACCOUNT, ANY, INTO, RecoveryRun.QUIET).messages());
        assertEquals(0, past.undelete(OwnerRig.ACCOUNT, ANY, INTO, RecoveryRun.QUIET).messages());
        assertEquals(5, mailbox("Restored").messages().count());
        assertTrue(
                messages(mailbox("Restored")).stream()
                        .noneMatch(it -> it.flags().contains(Flag.DELETED)));
    }

    @Test
    void ignoresMessagesThatAnotherMailboxHas() {
        fill("a", 3);
        rig.create(owner(), "b");
        execute(new Request.CopyMessages(mailbox("a").id(), uids(1, 2), new MailboxName("b")));
        expunge("a", ALL);

        assertEquals(1, past.undelete(OwnerRig.ACCOUNT, ANY, INTO, RecoveryRun.QUIET).messages());
    }

    @Test
    void restoresOnlyTheSelectedMessages() {
        fill("a", 3);
        fill("b", 3);
        var email = messages(mailbox("b")).getFirst().email();
        expunge("a", ALL);
        expunge("b", ALL);

        var one =
                new RestoreMail.DeletedMessageFilter(
                        Optional.empty(), Optional.empty(), Optional.of(email), Optional.empty());
        assertEquals(1, past.undelete(OwnerRig.ACCOUNT, one, INTO, RecoveryRun.QUIET).messages());
        var inA =
                new RestoreMail.DeletedMessageFilter(
                        Optional.of(new MailboxName("a")),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        assertEquals(3, past.undelete(OwnerRig.ACCOUNT, inA, INTO, RecoveryRun.QUIET).messages());
        assertEquals(4, mailbox("Restored").messages().count());
    }

    @Test
    void notifiesTheSearchServiceOfRestoredMail() {
        fill("a", 3);
        expunge("a", ALL);
        ModSeq indexed = owner().current().seq();

        past.undelete(OwnerRig.ACCOUNT, ANY, INTO, RecoveryRun.QUIET);

        var news = owner().changes().contentsSince(indexed);
        assertFalse(news.isReset());
        assertEquals(3, news.emails().getLongCardinality());
    }

    @Test
    void historyListsTheChangesOfAMailbox() {
        fill("a", 3);
        Instant since = clock.instant();
        expunge("a", uids(2, 3));
        execute(new Request.RenameMailbox(new MailboxName("a"), new MailboxName("b")));
        Instant until = clock.instant();
        fill("c", 1);
        var filter =
                new AccountHistory.ChangeFilter(
                        Optional.of(new MailboxName("a")), Optional.of(since), Optional.of(until));

        List<String> lines =
                new AccountHistory(node, new Groups(rig.store().accounts()))
                        .page(OwnerRig.ACCOUNT, filter, Optional.empty(), 100).stream()
                                .map(it ->
                                        "%s %s %s %s"
                                                .formatted(
                                                        it.kind(),
                                                        it.mailboxes(),
                                                        it.messages(),
                                                        it.detail()))
                                .toList();

        assertEquals(
                List.of("store [a] 2 2:3 +[\\Deleted]", "expunge [a] 2 2:3", "rename [a, b] 0 "),
                lines);
    }
}
