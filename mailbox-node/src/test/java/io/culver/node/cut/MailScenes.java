package io.culver.node.cut;

import static io.culver.node.cut.Scene.Trait.EACH_TIME;
import static io.culver.node.cut.Scene.Trait.MANY;
import static io.culver.node.cut.Scene.Trait.NO_STATUS;
import static io.culver.node.cut.Scene.Trait.UNSEEN;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.MailException;
import io.culver.transfer.grpc.AccountMoves;
import io.culver.transfer.grpc.RemoteService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** The scenes of mailboxes, filters, the past and transfers. */
final class MailScenes {
    static final String DELETE =
            "mailbox delete {account:$ada, mailbox:'Team/Salaries', withMessages:true}";
    static final String PACK = "account pack {account:$ada}";
    private static final String SCRIPT = "sieve put {account:$ada, name:'own', script:'keep;'}";
    private static final String RULE =
            "filter add {account:$ada, field:'subject', match:'contains', value:'x', flag:true}";
    private static final String MBOX =
            "From a Thu Jan  1 00:00:00 2026\nSubject: one\n\nText\n\nFrom a Thu Jan  1 00:00:00 2026\nSubject: other\n\nText\n";

    private MailScenes() {}

    static List<Scene> mailboxes() {
        return List.of(
                Scene.of("mailbox create {account:$ada, mailbox:'Team/Plans'}"),
                Scene.of(DELETE),
                Scene.of("mailbox rename {account:$ada, mailbox:'Team', newName:'Work'}"),
                Scene.of("mailbox seen {account:$ada, mailbox:'Team', seen:'own'}"),
                Scene.of("mailbox use {account:$ada, mailbox:'Team', use:'archive'}")
                        .after("mailbox delete {account:$ada, mailbox:'Archive'}"),
                Scene.of(
                                "mailbox share {account:$ada, mailbox:'INBOX', with:'anyone', rights:'lr'}")
                        .then(
                                "mailbox share {account:$ada, mailbox:'INBOX', with:'anyone', rights:''}"),
                Scene.of("mailbox sender {account:$ada, user:$bob}")
                        .then("mailbox sender {account:$ada, user:$bob, remove:true}")
                        .leaving(
                                "journal-senders-XYZ BOB", "Ada's row decides; Bob's is an index."),
                Scene.of("mailbox sender {account:$ada, user:$bob, remove:true}")
                        .after("mailbox sender {account:$ada, user:$bob}")
                        .leaving(
                                "journal-senders-XYZ BOB",
                                "Ada's row decides; Bob's is an index."));
    }

    static List<Scene> filters() {
        return List.of(
                Scene.of(SCRIPT),
                Scene.of("sieve activate {account:$ada, name:'own'}")
                        .after(SCRIPT)
                        .then("sieve deactivate {account:$ada}"),
                Scene.of("sieve deactivate {account:$ada}")
                        .after(SCRIPT, "sieve activate {account:$ada, name:'own'}"),
                Scene.of("sieve delete {account:$ada, name:'own'}").after(SCRIPT),
                Scene.of("sieve check {script:'keep;'}").with(UNSEEN, Scene.Trait.UNCUT),
                Scene.of("sieve put-global {place:'before', script:'keep;'}")
                        .then("sieve delete-global {place:'before'}"),
                Scene.of("sieve delete-global {place:'before'}")
                        .after("sieve put-global {place:'before', script:'keep;'}"),
                Scene.of("account confirm {account:$ada}")
                        .after(
                                "absence set {account:$ada, state:'on', text:'Away'}",
                                "account disable {account:$ada}"),
                Scene.of(RULE),
                Scene.of("filter remove {account:$ada, id:$id}").after(RULE),
                Scene.of("absence set {account:$ada, state:'on', text:'Away'}"));
    }

    static List<Scene> past() {
        return List.of(
                Scene.of("account bring-back {account:$ada}").after(DELETE).with(MANY, NO_STATUS),
                Scene.of("account restore {account:$ada, at:$earlier}")
                        .after(DELETE)
                        .with(MANY, NO_STATUS),
                Scene.of(
                                "account restore {account:$ada, at:$earlier, mailbox:'INBOX', into:'Restored'}")
                        .with(MANY, NO_STATUS),
                Scene.of("message undelete {account:$ada}").after(DELETE).with(MANY, NO_STATUS),
                Scene.of("account undo {account:$ada, credential:'password', since:$earlier}")
                        .after(ProgramScenes::renameAndDelete)
                        .with(MANY, NO_STATUS),
                Scene.of("timeline undo {account:$ada, row:$row}")
                        .after(DELETE)
                        .after(MailScenes::findRow)
                        .with(MANY, NO_STATUS));
    }

    static List<Scene> transfers() {
        return List.of(
                Scene.of("export {account:$ada}")
                        .with(EACH_TIME, NO_STATUS)
                        .leaving(
                                "row file/.* after PT5M",
                                "Nobody can read an unfinished file, and it expires."),
                Scene.of(PACK)
                        .with(EACH_TIME, NO_STATUS)
                        .leaving(
                                "row file/.* after PT5M",
                                "Nobody can read an unfinished file, and it expires."),
                Scene.of("import {account:$ada, file:$file}")
                        .after((world, node) -> world.upload(node, "Old.mbox", MBOX))
                        .with(MANY, NO_STATUS)
                        .with(Scene.Trait.ALONE),
                Scene.of("account unpack {file:$file}")
                        .after(PACK, "account delete {account:$ada, now:true}")
                        .after((world, _) -> world.pass(Duration.ofHours(2)))
                        .with(NO_STATUS),
                Scene.of("account unpack {file:$file, replace:true}")
                        .after(PACK, "account delete {account:$ada}")
                        .beginningAs("site erase {account:$ada}")
                        .with(NO_STATUS),
                Scene.of("account open {accounts:[$bob], anyway:true}")
                        .after(MailScenes::follow)
                        .with(NO_STATUS, Scene.Trait.REPORTS)
                        .gradually(
                                "row import-source.* after PT5M",
                                "Nothing uses the old password, and a daily round deletes it."),
                new Scene("account move", MailScenes::move).with(NO_STATUS),
                Scene.of("account move {account:$ada, cancel:true}")
                        .after(MailScenes::move)
                        .with(NO_STATUS)
                        .leaving(
                                "ADA lives",
                                "A further life only makes mail programs load the account anew."),
                Scene.of("file delete {file:$file}").after(PACK),
                Scene.of("file clear").after(PACK).with(MANY));
    }

    private static void findRow(World world, CutNode node) {
        world.values.put(
                "row",
                World.parse(world.run(node, "timeline show {account:$ada}"))
                        .at("/rows/0/id")
                        .asString());
    }

    /** As the command does it. */
    private static void move(World world, CutNode node) {
        new AccountMoves(new RemoteService(node.channel))
                .moveTo(
                        new RemoteService(world.otherSite().channel),
                        World.ADA,
                        new AccountMoves.Terms(false, false, true),
                        _ -> {});
    }

    /**
     * An account follows from the first attempt on, also if that fails: this server offers no TLS.
     */
    private static void follow(World world, CutNode node) {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> assertDoesNotThrow(() -> greet(server)));
            String line =
                    "import {account:$bob, from:'imap://127.0.0.1:%s', user:'bob', password:$old, keepUids:true}"
                            .formatted(server.getLocalPort());
            assertThrows(MailException.class, () -> world.run(node, line));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void greet(ServerSocket server) throws IOException {
        try (Socket client = server.accept()) {
            client.getOutputStream()
                    .write(
                            "* OK [CAPABILITY IMAP4rev1] ready\r\n"
                                    .getBytes(StandardCharsets.US_ASCII));
            var _ = client.getInputStream().read();
        }
    }
}
