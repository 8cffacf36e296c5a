package io.culver.mailbox.domain;

import static io.culver.mailbox.domain.Story.add;
import static io.culver.mailbox.domain.Story.delete;
import static io.culver.mailbox.domain.Story.flags;
import static io.culver.mailbox.domain.Story.rename;
import static io.culver.mailbox.domain.Story.replace;
import static io.culver.mailbox.domain.Story.uids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.Actor;
import io.culver.model.AnnotationName;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailboxBranch;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.Right;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.model.SpecialUse;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the user of another account may do. RFC 4314 §4. Rules L9, L10, I2. */
class PermissionsTest {
    private static final AccountId FRED = new AccountId(new UUID(0, 1));
    private static final MailboxName TARGET = new MailboxName("target");
    private static final UidSet ALL = uids(1, 9);

    /** A request, and the rights that it needs on the mailbox "a" and on the mailbox "target". */
    record Needs(String name, String onMailbox, String onTarget, Function<Story, Request> request) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Stream<Needs> needs() {
        return Stream.of(
                new Needs("CREATE", "k", "", _ -> Story.create("a/new/below")),
                new Needs("DELETE", "x", "", _ -> delete("a")),
                new Needs("RENAME", "x", "k", _ -> rename("a", "target/b")),
                new Needs("APPEND", "", "i", it -> append(it, Flags.NONE)),
                new Needs("REPLACE", "rte", "i", PermissionsTest::replaceMessage),
                new Needs("STORE \\Seen", "rs", "", it -> store(it, "\\Seen")),
                new Needs("STORE \\Deleted", "rt", "", it -> store(it, "\\Deleted")),
                new Needs("STORE $New", "rw", "", it -> store(it, "$New")),
                new Needs("EXPUNGE", "re", "", it -> new Request.Expunge(it.id("a"), ALL)),
                new Needs(
                        "Email/set destroy",
                        "rte",
                        "",
                        it ->
                                new Request.RemoveMessages(
                                        it.id("a"),
                                        it.state().requireMailbox(it.id("a")).uidValidity(),
                                        ALL)),
                new Needs(
                        "COPY", "r", "i", it -> new Request.CopyMessages(it.id("a"), ALL, TARGET)),
                new Needs(
                        "MOVE",
                        "rte",
                        "i",
                        it -> new Request.MoveMessages(it.id("a"), ALL, TARGET)),
                new Needs("SETMETADATA", "", "lw", _ -> annotate("/shared/comment")),
                new Needs("SETACL", "a", "", _ -> share("a", "fred", "lr")));
    }

    private static Request annotate(String name) {
        return new Request.SetMetadata(
                Optional.of(TARGET),
                Map.of(new AnnotationName(name), Optional.of(Octets.wrap(new byte[1]))));
    }

    private static Request replaceMessage(Story story) {
        return new Request.ReplaceMessage(
                story.id("a"), new Uid(1), TARGET, story.message(1, Flags.NONE), 0);
    }

    private static Request store(Story story, String flag) {
        return new Request.StoreFlags(story.id("a"), ALL, add(flag));
    }

    private static Request append(Story story, Flags flags) {
        return new Request.AppendMessages(TARGET, List.of(story.message(1, flags)));
    }

    private static Request share(String mailbox, String login, String rights) {
        return new Request.SetAcl(
                new MailboxName(mailbox),
                new AclIdentifier.User(new LoginName(login), Optional.of(FRED)),
                false,
                new RightsChange.Replace(Rights.parse(rights)));
    }

    /** A mailbox "a" with a message, and an empty one, used by somebody with these rights. */
    private static Story guest(Rights onMailbox, Rights onTarget) {
        Story story = Story.with("a", "target", "other");
        story.append("a", flags("\\Seen", "\\Deleted", "$Old"));
        story.grant(share("a", "fred", onMailbox.toString()));
        story.grant(share("target", "fred", onTarget.toString()));
        story.becomes(new Actor.Guest(FRED));
        return story;
    }

    @ParameterizedTest
    @MethodSource("needs")
    void needsExactlyTheseRights(Needs it) {
        Rights onMailbox = Rights.parse(it.onMailbox);
        Rights onTarget = Rights.parse(it.onTarget);
        Story permitted = guest(onMailbox, onTarget);
        permitted.grant(it.request.apply(permitted));

        for (Right right : Right.values()) {
            Rights others = Rights.ALL.minus(Rights.of(right));
            Story without = guest(others, others);
            Request request = it.request.apply(without);
            boolean isNeeded = onMailbox.contains(right) || onTarget.contains(right);
            boolean isRefused = without.decide(without.newOp(), request) instanceof Decision.Refuse;
            assertEquals(isNeeded, isRefused, it + " without " + right);
        }
    }

    /** Users must not learn of mailboxes that LIST does not show them. RFC 4314 §6 */
    @Test
    void hiddenMailboxesSeemNotToExist() {
        Story hidden = guest(Rights.parse("r"), Rights.parse("s"));
        assertEquals(MailError.NO_SUCH_MAILBOX, hidden.refusal(delete("a")));
        assertEquals(MailError.NO_SUCH_TARGET, hidden.refusal(append(hidden, Flags.NONE)));

        Story visible = guest(Rights.parse("lr"), Rights.parse("l"));
        assertEquals(MailError.PERMISSION_DENIED, visible.refusal(delete("a")));
        assertEquals(MailError.PERMISSION_DENIED, visible.refusal(append(visible, Flags.NONE)));
    }

    @Test
    void onlyOwnersChangeTheirAccount() {
        Story story = guest(Rights.ALL, Rights.ALL);
        List<Request> requests =
                List.of(
                        Story.create("new"),
                        new Request.CreateMailbox(
                                new MailboxName("a/b"), Optional.of(SpecialUse.SENT)),
                        new Request.Subscribe(TARGET),
                        new Request.Unsubscribe(TARGET),
                        new Request.SetMetadata(Optional.empty(), Map.of()),
                        annotate("/private/comment"),
                        new Request.SetQuota(Map.of()),
                        new Request.RenewUidValidity(),
                        new Request.ReserveEmailIds(1));
        for (Request request : requests) {
            assertEquals(MailError.PERMISSION_DENIED, story.refusal(request), () -> "" + request);
        }
    }

    /** Otherwise the messages would get the rights of the mailbox above. */
    @Test
    void onlyOwnersRenameInbox() {
        Story story = Story.with("INBOX", "target");
        story.grant(share("INBOX", "fred", "lx"));
        story.grant(share("target", "fred", "lrk"));
        story.becomes(new Actor.Guest(FRED));
        assertEquals(MailError.PERMISSION_DENIED, story.refusal(rename("INBOX", "target/all")));
    }

    /** Rule L10. */
    @Test
    void revokedRightsAreGoneForTheNextRequest() {
        Story story = guest(Rights.ALL, Rights.NONE);
        story.grant(Story.create("a/first"));
        story.becomes(new Actor.Owner());
        story.grant(share("a", "fred", "lr"));
        story.becomes(new Actor.Guest(FRED));
        assertEquals(MailError.PERMISSION_DENIED, story.refusal(Story.create("a/second")));
    }

    /** The example of RFC 4314 §4. */
    @ParameterizedTest
    @ValueSource(strings = {"is", "it", "iw", "i", "istw"})
    void copiesAndAppendsOnlyPermittedFlags(String rights) {
        Flags all = flags("\\Seen", "\\Deleted", "$Old");
        Flags permitted = Rights.parse(rights).changeable(all);
        Story story = guest(Rights.parse("rte"), Rights.parse(rights));

        story.grant(new Request.CopyMessages(story.id("a"), uids(1, 1), TARGET));
        story.grant(append(story, all));
        story.grant(new Request.MoveMessages(story.id("a"), uids(1, 1), TARGET));

        for (int uid = 1; uid <= 3; uid++) {
            assertEquals(permitted, story.flagsOf("target", uid), "UID " + uid);
        }
    }

    /** Rule I2. */
    @Test
    void storesOnlyPermittedFlags() {
        Story story = guest(Rights.parse("rs"), Rights.NONE);
        story.store("a", uids(1, 1), replace("\\Flagged"));
        assertEquals(flags("\\Deleted", "$Old"), story.flagsOf("a", 1));
        story.store("a", uids(1, 1), add("\\Seen", "\\Flagged"));
        assertEquals(flags("\\Seen", "\\Deleted", "$Old"), story.flagsOf("a", 1));
    }

    /** RFC 4314 §4 */
    @Test
    void newMailboxesInheritTheRights() {
        Story story = guest(Rights.parse("lrk"), Rights.NONE);
        story.grant(Story.create("a/b/c"));
        assertEquals(story.mailbox("a").acl(), story.mailbox("a/b/c").acl());
        assertTrue(story.mailbox("other").acl().isEmpty());
    }

    private static List<String> listed(Story story, Actor actor, String top, boolean isWhole) {
        var branch = new MailboxBranch(Optional.of(new MailboxName(top)), isWhole);
        return new Permissions(story.state(), actor)
                .list(List.of(branch)).stream().map(it -> it.name().value()).toList();
    }

    @Test
    void theListOfOneNameHasOneOfItsChildrenAndNoOtherMailbox() {
        Story story = Story.with("a-b", "a/b/c", "a/d", "ab");
        IntStream.range(0, 2_000).forEach(it -> story.grant(Story.create("z/" + it)));
        story.grant(share("a/d", "fred", "l"));
        var fred = new Actor.Guest(FRED, Set.of());

        assertEquals(List.of("a", "a/b"), listed(story, new Actor.Owner(), "a", false));
        assertEquals(
                List.of("a", "a/b", "a/b/c", "a/d"), listed(story, new Actor.Owner(), "a", true));
        assertEquals(List.of("z/1"), listed(story, new Actor.Owner(), "z/1", false));
        assertEquals(List.of("a/d"), listed(story, fred, "a", false));
        assertEquals(List.of(), listed(story, fred, "z", true));
    }
}
