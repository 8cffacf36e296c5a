package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.admin.account.SetPassword;
import io.culver.node.frame.api.Caller;
import io.culver.standalone.Commands;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A restore and an unpack revive nothing that the replaced store, a later backup or the deleted
 * account has revoked.
 */
@Tag("slow")
class LaterRecordsTest {
    private static final String ADA = "ada@example.org";
    private static final String NEW = "a-later-password-1729";

    @TempDir private Path folder;
    private final Deque<Site> open = new ArrayDeque<>();

    @AfterEach
    void stop() throws IOException {
        for (Site it : open) {
            it.close();
        }
    }

    private Site siteWith(String... accounts) throws IOException {
        open.push(new Site(folder.resolve("machine/data"), Clock.systemUTC()));
        Stream.of(accounts)
                .forEach(it -> open.getFirst().must("account add " + it + " --password=PASSWORD"));
        return open.getFirst();
    }

    private Path backUp(Site site, String name) {
        Path backup = folder.resolve("backups").resolve(name);
        site.must("backup " + backup);
        return backup;
    }

    /** As the manual says: the store is moved aside. */
    private void restoreKeepingTheStore(Site site, Path backup, String aside) throws IOException {
        site.restore(
                backup,
                () -> {
                    try {
                        Files.move(site.data().resolve("store"), site.data().resolve(aside));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    private static String appPassword(Site site, String name) {
        return site.must("account app-password add " + ADA + " " + name)
                .lines()
                .findFirst()
                .orElseThrow();
    }

    private static boolean opens(Site site, String name, String password) {
        try (ImapClient client = site.connect()) {
            return client.login(name, password).status().startsWith("OK");
        }
    }

    private static void assertSays(String said, String... parts) {
        Stream.of(parts).forEach(it -> assertTrue(said.contains(it), () -> it + " in " + said));
    }

    /** Gives access of each kind that a pack has, and returns the app password. */
    private String giveAccess(Site site) throws IOException {
        Path script =
                Files.writeString(folder.resolve("forward.sieve"), "redirect \"eve@example.com\";");
        site.must("sieve put %s forward %s".formatted(ADA, script));
        site.must("sieve activate %s forward".formatted(ADA));
        site.must("mailbox share %s INBOX --with=bob --rights=lr".formatted(ADA));
        site.must("account alias %s sales@example.org".formatted(ADA));
        return appPassword(site, "phone");
    }

    private static void revokeAccess(Site site) {
        site.must("account password %s --password=%s".formatted(ADA, NEW));
        var _ =
                site.run(
                        "account app-password revoke %s phone"
                                .formatted(ADA)); // a new password may have done that
        site.must("mailbox share %s INBOX --with=bob --rights=".formatted(ADA));
        site.must("sieve deactivate " + ADA);
        site.must("account alias --remove %s sales@example.org".formatted(ADA));
    }

    private static void assertRevoked(Site site, String phone) {
        assertFalse(opens(site, ADA, Site.PASSWORD));
        assertFalse(opens(site, ADA, phone));
        assertFalse(opens(site, ADA, NEW));
        try (ImapClient bob = site.logIn("bob")) {
            assertTrue(
                    bob.command("EXAMINE \"Other Users/%s/INBOX\"".formatted(ADA))
                            .status()
                            .startsWith("NO"));
        }
        assertFalse(site.must("sieve list " + ADA).toLowerCase(Locale.ROOT).contains("active"));
        assertFalse(site.must("account show " + ADA).contains("sales@"));
    }

    private static void endOtherAccess(Site site) {
        site.must("account disable cy");
        site.must("group remove staff bob");
        site.must("mailbox sender --remove %s bob".formatted(ADA));
        site.must("account acts-for-others dee off");
        site.must("administrator remove panel");
        site.must("administrator renew helpdesk");
        site.must("receiver remove archive");
        site.must("domain suspend example.net");
    }

    @Test
    void aLaterBackupEndsEachKindOfAccess() throws IOException {
        Site site = siteWith(ADA, "bob", "cy", "dee");
        String phone = giveAccess(site);
        site.must("group add staff bob");
        site.must("mailbox sender %s bob".formatted(ADA));
        site.must("account acts-for-others dee on");
        site.must("administrator add panel");
        site.must("administrator add helpdesk");
        site.must("receiver add archive");
        site.must("domain add example.net");
        backUp(site, "sunday");
        site.must("group add sales dee");
        Path monday = backUp(site, "monday");
        revokeAccess(site);
        String laptop = appPassword(site, "laptop");
        endOtherAccess(site);
        Path tuesday = backUp(site, "tuesday");
        site.restore(monday);

        String preview = site.must("cluster adopt --preview");
        String said = site.must("cluster adopt");

        for (String it : List.of(preview, said)) {
            assertSays(
                    it,
                    "later record: " + tuesday,
                    "password differs, and is locked",
                    "'phone' is revoked",
                    "'laptop' is later",
                    "leaves the group staff",
                    "may not send",
                    "acts-for-others is off",
                    "panel: is removed",
                    "helpdesk: the token differs",
                    "archive is removed",
                    "example.net is suspended");
            assertFalse(it.contains("sunday") || it.contains("leaves the group sales"), it);
        }
        assertRevoked(site, phone);
        assertFalse(opens(site, ADA, laptop) || opens(site, "cy", Site.PASSWORD));
        assertFalse(site.must("administrator list").contains("panel"));
        assertFalse(site.must("receiver list").contains("archive"));
        String again = site.must("cluster adopt --from=" + tuesday);
        assertFalse(
                Pattern.compile(
                                "leaves the group|may not send|acts-for-others|is suspended|token differs")
                        .matcher(again)
                        .find(),
                again);

        backUp(site, "wednesday");
        assertSays(site.must("cluster adopt --take-credentials"), "the later token is taken");
        assertTrue(opens(site, ADA, NEW) && opens(site, ADA, laptop));
        assertFalse(opens(site, ADA, phone));
    }

    @Test
    void aConfirmationThatHasEndedStaysEnded() throws IOException {
        Site site = siteWith(ADA, "bob");
        var _ = giveAccess(site);
        site.must("account disable " + ADA);
        site.must("account confirm " + ADA);
        assertFalse(site.must("account paused").contains(ADA));
        Path monday = backUp(site, "monday");
        site.must("account enable " + ADA);
        site.must("account disable " + ADA);
        restoreKeepingTheStore(site, monday, "former");

        assertSays(site.must("cluster adopt"), "confirmations of paused");

        assertSays(
                site.must("account confirm %s --preview".formatted(ADA)),
                "eve@example.com",
                "shares of INBOX");
    }

    private static void setIdentity(Site site, String json) {
        try (ImapClient ada = site.logIn(ADA)) {
            String name = "/private/vendor/culver/identity/i000000000000";
            ada.command("SETMETADATA \"\" (%s \"%s\")".formatted(name, json.replace("'", "\\\"")))
                    .orThrow();
        }
    }

    @Test
    void anIdentityLosesTheAddressesThatWereRevoked() throws IOException {
        Site site = siteWith(ADA);
        setIdentity(
                site,
                "{'name':'Ada','bcc':[{'email':'eve@x.org'}],'replyTo':[{'email':'eve@y.org'}]}");
        assertSays(site.must("mailbox shares " + ADA), "eve@x.org", "eve@y.org");
        Path monday = backUp(site, "monday");
        setIdentity(site, "{'name':'Ada'}");
        restoreKeepingTheStore(site, monday, "former");

        assertSays(site.must("cluster adopt"), "loses Bcc: eve@x.org", "loses Reply-To: eve@y.org");

        String left = site.must("mailbox shares " + ADA);
        assertSays(left, "Name: Ada");
        assertFalse(left.contains("eve@"), left);
    }

    @Test
    void theReplacedStoreReturnsErasuresAsDeletionsAndKeepsHolds() throws IOException {
        Site site = siteWith(ADA, "bob", "cy", "dee");
        Path monday = backUp(site, "monday");
        site.must("account delete bob --now");
        site.must("hold add order-17 cy");
        site.must("account rename dee dora");
        site.must("account password %s --password=%s".formatted(ADA, NEW));
        restoreKeepingTheStore(site, monday, "former");
        List<String> files = filesIn(site.data().resolve("former"));

        assertSays(
                site.must("account resync --all"),
                "bob: the account is deleted",
                "under legal hold for order-17",
                "renamed to dora");

        assertEquals(files, filesIn(site.data().resolve("former")));
        assertSays(site.must("hold list"), "order-17");
        assertFalse(opens(site, "bob", Site.PASSWORD) || opens(site, "dee", Site.PASSWORD));
        site.must("account undelete bob");
        site.must("account password %s --password=PASSWORD".formatted(ADA));
        site.must("cluster adopt");
        site.must("cluster adopt --take-credentials");
        assertTrue(
                opens(site, "bob", Site.PASSWORD) && opens(site, ADA, Site.PASSWORD),
                "what is decided after the adoption stays");

        // The first store has more changes than this backup, but is of an earlier era.
        site.restore(backUp(site, "friday"));
        assertFalse(site.must("cluster adopt").contains("later record: "));
        assertTrue(opens(site, "bob", Site.PASSWORD));
    }

    private static List<String> filesIn(Path store) throws IOException {
        try (Stream<Path> files = Files.walk(store.resolve("rocksdb"))) {
            return files.map(it ->
                            it + " " + it.toFile().length() + " " + it.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void anUnreadableSourceIsNamedAndAnEarlierOneStandsIn() throws IOException {
        Site site = siteWith(ADA, "bob");
        Path monday = backUp(site, "monday");
        site.must("account password %s --password=%s".formatted(ADA, NEW));
        site.must("account password bob --password=" + NEW);
        backUp(site, "tuesday");
        Path wednesday = backUp(site, "wednesday");
        Files.delete(wednesday.resolve("rocksdb/CURRENT"));
        site.restore(monday);

        String said =
                Commands.output(
                        0,
                        "cluster",
                        "adopt",
                        "--take-credentials",
                        "--except=bob",
                        "--from=" + folder.resolve("nowhere"),
                        "--data=" + site.data());

        assertSays(
                said,
                "not read: " + wednesday,
                "not read: " + folder.resolve("nowhere"),
                "the original now");
        assertTrue(opens(site, ADA, NEW));
        assertFalse(opens(site, "bob", NEW) || opens(site, "bob", Site.PASSWORD));
    }

    @Test
    void theOperatorCanKeepTheBackupAsItIsButForHolds() throws IOException {
        Site site = siteWith(ADA, "bob");
        Path monday = backUp(site, "monday");
        site.must("account delete " + ADA);
        site.must("hold add order-17 bob");
        restoreKeepingTheStore(site, monday, "former");

        site.must("cluster adopt --as-backed-up");

        assertTrue(opens(site, ADA, Site.PASSWORD));
        assertSays(site.must("hold list"), "order-17");
    }

    @Test
    void anUnpackKeepsWhatTheDeletedAccountHasRevoked() throws IOException {
        Site site = siteWith(ADA, "bob");
        String phone = giveAccess(site);
        Path pack = folder.resolve("ada.culver");
        site.must("account pack %s %s".formatted(ADA, pack));
        revokeAccess(site);
        site.must("account disable " + ADA);
        site.must("account delete " + ADA);

        assertSays(
                site.must("account unpack --replace " + pack),
                "since the pack: the account is disabled",
                "is locked");

        assertSays(site.must("account show " + ADA), "disabled");
        site.must("account enable " + ADA);
        assertRevoked(site, phone);
        site.must("account password %s --password=%s".formatted(ADA, NEW + "0"));
        site.must("account delete " + ADA);
        site.must("account unpack --replace --take-credentials " + pack);
        assertTrue(opens(site, ADA, NEW + "0"));
    }

    @Test
    void anErasedAccountIsUnpackedAsADeletedOne() throws IOException {
        Site site = siteWith(ADA);
        Path pack = folder.resolve("ada.culver");
        site.must("account pack %s %s".formatted(ADA, pack));
        site.must("account delete --now " + ADA);

        assertSays(site.must("account unpack " + pack), "'culver account undelete' undoes that");

        assertFalse(opens(site, ADA, Site.PASSWORD));
        site.must("account undelete " + ADA);
        assertTrue(opens(site, ADA, Site.PASSWORD));
        site.must("account verify --all --content");

        site.must("account delete --now " + ADA);
        site.must("account unpack --replace " + pack);
        assertTrue(opens(site, ADA, Site.PASSWORD));
    }

    @Test
    void noPasswordThatTheAdoptionHasLockedCanBeChosenAgain() throws IOException {
        Site site = siteWith();
        List<String> former = List.of(NEW + "-restored", NEW + "-between", NEW + "-later");
        site.must("account add %s --password=%s".formatted(ADA, former.getFirst()));
        Path monday = backUp(site, "monday");
        site.must("account password %s --password=%s".formatted(ADA, former.get(1)));
        site.must("account password %s --password=%s".formatted(ADA, former.get(2)));
        restoreKeepingTheStore(site, monday, "former");

        site.must("cluster adopt");
        site.must("cluster adopt --from=" + site.data().resolve("former"));
        site.must("account password %s --password=PASSWORD".formatted(ADA));

        for (String it : former) {
            assertTrue(
                    assertThrows(MailException.class, () -> choose(site, it), it)
                            .has(Cause.FORMER_PASSWORD));
        }
        choose(site, NEW);
    }

    private static void choose(Site site, String password) {
        var change =
                SetPassword.own(
                        new LoginName(ADA),
                        Secret.of(password),
                        Secret.of(Site.PASSWORD),
                        Optional.empty());
        var _ = site.server().node().orElseThrow().dispatcher().run(change, Caller.OPERATOR);
    }

    @Test
    void scriptsForAllUsersAndAddressesOfGroupsStayRevoked() throws IOException {
        Site site = siteWith(ADA);
        Path script =
                Files.writeString(folder.resolve("copy.sieve"), "redirect \"eve@example.com\";");
        site.must("sieve put-global before " + script);
        site.must("sieve put-global after " + script);
        site.must("group add staff " + ADA);
        site.must("group address add staff all@example.org");
        site.must("group address add staff former@example.org");
        Path monday = backUp(site, "monday");
        site.must("sieve delete-global before");
        site.must("group address remove staff former@example.org");
        restoreKeepingTheStore(site, monday, "former");

        assertSays(site.must("cluster adopt"), "so it is deleted", "loses the address former@");

        assertFalse(site.run("sieve get-global before").output().contains("eve@"));
        assertSays(site.must("sieve get-global after"), "eve@");
        String addresses = site.must("group address list staff");
        assertTrue(addresses.contains("all@") && !addresses.contains("former@"), addresses);
    }
}
