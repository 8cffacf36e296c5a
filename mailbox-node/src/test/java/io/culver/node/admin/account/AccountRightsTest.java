package io.culver.node.admin.account;

import static io.culver.node.admin.account.TestNode.assertFails;
import static io.culver.node.admin.account.TestNode.upload;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.Secret;
import io.culver.model.login.DelayedLogins;
import io.culver.node.admin.account.AddAccounts.Added;
import io.culver.node.admin.group.AddToGroup;
import io.culver.node.admin.group.ListGroups;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.Continuation;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.grpc.OperationsClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the types of the arguments cannot show to {@link Access}. */
class AccountRightsTest {
    private static final Secret NEW = Secret.of("battery staple");

    @TempDir private Path data;
    private TestNode node;
    private OperationsClient ofA;
    private LoginName ada;

    @BeforeEach
    void start() throws IOException {
        node = new TestNode(data);
        ofA = node.administrator("panel", "a.example");
        ada = node.add("ada@a.example");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static SetPassword passwords(StoredFile file) {
        return new SetPassword(
                Optional.empty(),
                Optional.of(file),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                false,
                false);
    }

    private static List<String> reasons(Optional<FileOutcome> outcome) {
        return outcome.orElseThrow().refusals().stream()
                .map(it -> it.line() + " " + it.reason())
                .toList();
    }

    private boolean hasPassword(LoginName name) {
        return node.run(new ShowAccount(name)).hasPassword();
    }

    @Test
    void aFileRevealsNothingOfAnotherDomain() throws IOException {
        StoredFile file =
                upload(
                        ofA,
                        """
                        account,hash,aliases
                        bob@b.example,*,
                        cleo@a.example,*,bob@b.example
                        nodomain,*,
                        """);
        List<Operation<?, ?>> all =
                List.of(
                        AddAccounts.of(file, Optional.empty(), true),
                        AddAccounts.of(file, Optional.empty(), false),
                        passwords(file));
        List<?> before = all.stream().map(ofA::run).toList();

        LoginName bob = node.add("bob@b.example");

        assertEquals(before, all.stream().map(ofA::run).toList());
        assertEquals(
                List.of(
                        "2 no such account in your domains: bob@b.example",
                        "3 no such account in your domains: bob@b.example",
                        "4 no such account in your domains: nodomain"),
                reasons(((Added) before.getFirst()).file()));
        assertTrue(hasPassword(bob));
        assertFalse(node.has("cleo@a.example") || node.has("nodomain"));
    }

    @Test
    void aFileChangesNoAccountThatReachesFurtherThanTheCaller() throws IOException {
        LoginName boss = node.add("boss@a.example");
        LoginName mover = node.add("mover@a.example");
        LoginName bob = node.add("bob@b.example");
        node.administrator(boss.value());
        node.run(new SetActsForOthers(mover, Switch.ON));
        node.run(new ChangeAlias(bob, new LoginName("bob@a.example"), false));
        StoredFile file =
                upload(
                        ofA,
                        "account,hash\nboss@a.example,*\nmover@a.example,*\nbob@a.example,*\nada@a.example,*\n");

        assertEquals(
                List.of(
                        "2 changing an administrator's account needs the right system",
                        "3 changing an account that acts for others needs the right system",
                        "4 no such account in your domains: bob@a.example"),
                reasons(ofA.run(passwords(file)).file()));

        assertEquals(
                List.of(true, true, true, false),
                Stream.of(boss, mover, bob, ada).map(this::hasPassword).toList());
        assertFails(MailError.PERMISSION_DENIED, () -> ofA.run(SetPassword.of(mover, NEW)));
        assertFails(
                MailError.PERMISSION_DENIED, () -> ofA.run(new SetActsForOthers(ada, Switch.ON)));
        assertFails(
                MailError.PERMISSION_DENIED,
                () -> ofA.run(new ResyncAccount(Optional.empty(), true)));
        assertFails(
                MailError.INVALID,
                () -> node.user(boss, TestNode.PASSWORD).run(SetPassword.of(boss, NEW)));
    }

    @Test
    void aContinuedFileSetsNoPasswordAgain() throws IOException {
        LoginName bob = node.add("bob@a.example");
        StoredFile file =
                upload(
                        ofA,
                        "account,hash\nada@a.example,*\nada@a.example,{OTP}x\nbob@a.example,*\n");
        var before =
                new SetPassword.Changed(
                        1,
                        Optional.of(new FileOutcome(4, 3, 1, List.of(), Optional.empty())),
                        Optional.empty());
        var continuation =
                new Continuation() {
                    @Override
                    public <R extends Record> Optional<R> lastProgress(Class<R> type) {
                        return Optional.of(type.cast(before));
                    }
                };

        SetPassword.Changed result = node.run(passwords(file), continuation, _ -> {});

        assertEquals(List.of(true, false), List.of(hasPassword(ada), hasPassword(bob)));
        assertEquals(2, result.changed());
        assertEquals(List.of("3 Password hash: {OTP}: not supported"), reasons(result.file()));
    }

    @Test
    void restoresOnlyTheNamesOfTheCallersDomains() {
        var here = new LoginName("king@a.example");
        node.run(new ChangeAlias(ada, here, false));
        node.run(new ChangeAlias(ada, new LoginName("ada@b.example"), false));
        ofA.run(new DeleteAccount(ada, false));

        ofA.run(new UndeleteAccount(ada));

        assertEquals(List.of(here), node.run(new ShowAccount(ada)).aliases());
    }

    @Test
    void doesNotRestoreAnAccountThatActsForOthers() {
        node.run(new SetActsForOthers(ada, Switch.ON));
        node.run(new DeleteAccount(ada, false));

        assertFails(MailError.PERMISSION_DENIED, () -> ofA.run(new UndeleteAccount(ada)));

        assertFalse(node.has(ada.value()));
    }

    @Test
    void listsTheGroupsAndUsersOfTheCallersDomainsInPages() {
        LoginName bob = node.add("bob@b.example");
        List<GroupName> groups =
                Stream.of("a@a.example", "b@b.example", "c", "d@a.example", "e@a.example")
                        .map(GroupName::new)
                        .toList();
        groups.forEach(it -> List.of(ada, bob).forEach(user -> node.run(new AddToGroup(it, user))));

        var first = ofA.run(new ListGroups(Optional.empty(), Optional.empty(), Optional.of(2)));
        var second = ofA.run(new ListGroups(Optional.empty(), first.next(), Optional.of(2)));
        var users =
                ofA.run(
                        new ListGroups(
                                Optional.of(groups.getFirst()), Optional.empty(), Optional.of(2)));

        assertEquals(List.of(groups.get(0), groups.get(3)), first.groups());
        assertEquals(
                new ListGroups.Page(List.of(groups.get(4)), List.of(), Optional.empty(), List.of()),
                second);
        assertEquals(
                new ListGroups.Page(List.of(), List.of(ada), Optional.empty(), List.of(), 1),
                users);
    }

    @Test
    void usersChangeTheirPasswordOnlyWithThePresentOne() throws IOException {
        OperationsClient user = node.user(ada, TestNode.PASSWORD);
        StoredFile file = upload(ofA, "account,hash\nada@a.example,*\n");
        var none =
                new SetPassword(
                        Optional.of(ada),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        true,
                        Optional.of(TestNode.PASSWORD),
                        false,
                        false);

        assertFails(MailError.INVALID, () -> user.run(SetPassword.of(ada, NEW)));
        assertFails(MailError.INVALID, () -> user.run(none));
        assertFails(MailError.PERMISSION_DENIED, () -> user.run(passwords(file)));
        assertFails(
                MailError.PERMISSION_DENIED,
                () -> user.run(SetPassword.own(ada, NEW, NEW, Optional.empty())));
        user.run(SetPassword.own(ada, NEW, TestNode.PASSWORD, Optional.empty()));

        assertFails(MailError.AUTHENTICATION_FAILED, () -> node.user(ada, TestNode.PASSWORD));
        assertEquals(ada, node.user(ada, NEW).run(new ShowAccount(ada)).account());
    }

    @Test
    void guessesOfThePresentPasswordDelayLogins() {
        OperationsClient user = node.user(ada, TestNode.PASSWORD);

        for (String guess : List.of("a", "b", "c", "d", "e", "f")) {
            assertFails(
                    MailError.PERMISSION_DENIED,
                    () -> user.run(SetPassword.own(ada, NEW, Secret.of(guess), Optional.empty())));
        }

        DelayedLogins delayed = node.core().accounts().throttle().list().getFirst();
        assertEquals(6, delayed.wrongPasswords());
        assertTrue(delayed.delay().isPositive());
    }

    @Test
    void showsWhatAnAccountIsFor() {
        ofA.run(new SetSharedAccount(ada, Switch.ON));
        ofA.run(new ChangeRetention(ada, Optional.of(new RetentionPeriod("12h")), false));
        node.run(new SetActsForOthers(ada, Switch.ON));
        node.core().mail().owners().statuses().hold(node.accounts().find(ada));

        ShowAccount.Shown shown = ofA.run(new ShowAccount(ada));

        assertTrue(shown.shared() && shown.actsForOthers());
        assertEquals(Duration.ofHours(12), shown.retention());
        assertEquals(ShowAccount.MailState.MOVING, shown.mail());
        assertEquals(Optional.of(new AccountQuota.Use(6, Optional.empty())), shown.mailboxes());
    }

    @Test
    void showsAnAccountWhoseMailCannotBeUsed() {
        AccountId id = node.accounts().find(ada);
        AccountLog log = node.core().mail().store().accountLog();

        log.setStatus(id, Head.Status.OPEN, Head.Status.FOLLOWING);
        ShowAccount.Shown following = ofA.run(new ShowAccount(ada));
        log.setStatus(id, Head.Status.FOLLOWING, Head.Status.FROZEN);

        assertEquals(ShowAccount.MailState.FOLLOWING, following.mail());
        assertEquals(Optional.empty(), following.storage());
        assertEquals(ShowAccount.MailState.DAMAGED, ofA.run(new ShowAccount(ada)).mail());
    }

    @Test
    void usersOfAnotherSourceGetNoPasswordHere() throws IOException {
        node.run(passwords(upload(ofA, "account,hash\nada@a.example,*\n")));
        var own = SetPassword.own(ada, NEW, TestNode.PASSWORD, Optional.empty());

        assertFails(MailError.CANNOT, () -> node.run(own));
    }

    @Test
    void resynchronizesAllAccountsThatAcceptChanges() {
        node.add("bob@b.example");
        node.core().mail().owners().statuses().hold(node.accounts().find(ada));

        var result = node.administrator("root").run(new ResyncAccount(Optional.empty(), true));

        assertEquals(List.of(1L, 1L), List.of(result.resynced(), result.skipped()));
        assertEquals(ada, result.firstSkipped().getFirst().account());
    }
}
