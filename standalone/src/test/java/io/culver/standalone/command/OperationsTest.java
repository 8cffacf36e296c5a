package io.culver.standalone.command;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.Operations;
import io.culver.node.admin.account.ChangeAlias;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.admin.account.DisableAccount;
import io.culver.node.admin.account.EnableAccount;
import io.culver.node.admin.account.RenameAccount;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.admin.account.UndeleteAccount;
import io.culver.node.admin.group.AddToGroup;
import io.culver.node.admin.group.ListGroups;
import io.culver.node.admin.group.RemoveFromGroup;
import io.culver.node.admin.login.EndSessions;
import io.culver.node.admin.login.ListSessions;
import io.culver.node.feature.past.RestoreMailboxes;
import io.culver.node.feature.past.UndeleteMessages;
import io.culver.node.frame.api.AccountOrSession;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.proto.mailbox.v1.OperationsGrpc;
import io.culver.proto.mailbox.v1.RunRequest;
import io.culver.standalone.Commands;
import io.culver.standalone.Culver;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.AdministrationFiles;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.LoggedLines;
import io.culver.testkit.imap.ImapClient;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Operations by their commands and by {@code Operations.Run}. */
@Tag("slow")
class OperationsTest {
    @TempDir private static Path data;

    private static CulverServer server;
    private static AdministrationClient client;

    private final LoggedLines log = new LoggedLines("TEXT");

    @BeforeAll
    static void start() throws IOException {
        server = Commands.serve(data);
        client = AdministrationClient.open(data);
    }

    @AfterAll
    static void stop() {
        client.close();
        server.close();
    }

    @BeforeEach
    void listen() {
        log.listen();
    }

    @AfterEach
    void leave() {
        log.leave();
    }

    private static String[] words(String line) {
        return Stream.concat(Stream.of(line.split(" ", -1)), Stream.of("--data=" + data))
                .toArray(String[]::new);
    }

    @Test
    void eachOperationHasACommand() {
        for (OperationType type : Operations.ALL) {
            if (type.description().isForConsole()) {
                continue;
            }
            CommandLine command = Culver.commandLine(words(type.name()));
            for (String word : type.name().split(" ", -1)) {
                command = command.getSubcommands().get(word);
                assertNotNull(command, type.name() + ": CommandTree has no command above " + word);
            }
            assertNotNull(command.getCommandSpec().findOption("--data"), type.name());
        }
    }

    @Test
    void printsNamesAsTheyWereTyped() {
        Commands.addAccount(client, "typed");
        assertEquals(
                List.of("account Typed renamed to NEW"),
                Commands.run(0, words("account rename Typed NEW")));
        assertEquals(
                List.of("0 messages restored to inbox"),
                Commands.run(0, words("message undelete new --into=inbox")));
    }

    @Test
    void namesTheWrongArgumentBeforeAnythingChanges() {
        Commands.addAccount(client, "wrong");
        Commands.refuses("ALIAS: login name has a character", words("account alias wrong a b\tc"));
        assertEquals(List.of(), client.run(new ShowAccount(new LoginName("wrong"))).aliases());
        Commands.refuses("--into: mailbox name has an empty", words("message undelete a --into=/"));
        Commands.run(1, words("group add staff a\tb"));
        Commands.run(2, words("group add $ wrong"));
    }

    @Test
    void refusesWhatOnlyALaterVersionKnows() throws InterruptedException {
        Status operation = refusal("account freeze", "{}");
        assertEquals(Status.Code.UNIMPLEMENTED, operation.getCode());
        assertEquals("unknown operation: account freeze", operation.getDescription());
        log.await("event.action=\"run\"", "UNIMPLEMENTED");

        Status argument = refusal("account disable", "{\"account\":\"ada\",\"until\":1}");
        assertEquals(Status.Code.INVALID_ARGUMENT, argument.getCode());
        assertTrue(
                String.valueOf(argument.getDescription()).startsWith("arguments.until: unknown"));
    }

    private static Status refusal(String operation, String arguments) {
        var request = RunRequest.newBuilder().setOperation(operation).setArguments(arguments);
        var responses = OperationsGrpc.newBlockingStub(client.channel()).run(request.build());
        return assertThrows(StatusRuntimeException.class, responses::hasNext).getStatus();
    }

    @Test
    void refusesAndLogsACallWithAWrongToken(@TempDir Path other) throws Exception {
        Commands.addAccount(client, "guarded");
        var files = new AdministrationFiles(other);
        files.writePort(new AdministrationFiles(data).readPort());
        Files.writeString(files.token(), "wrong");

        Commands.refuses("token is wrong", "account", "disable", "guarded", "--data=" + other);
        log.await("event.action=\"disable-account\"", "PERMISSION_DENIED");
        Commands.logIn(server, "guarded").close();
    }

    @Test
    void aCommandForACopyOfTheDirectoryDoesNotReachTheOriginal(@TempDir Path copy)
            throws Exception {
        Commands.addAccount(client, "copied");
        try (var files = Files.newDirectoryStream(data, "administration.*")) {
            for (Path file : files) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }

        Commands.refuses(
                "is a copy of " + data.toRealPath(),
                "account",
                "delete",
                "copied",
                "--data=" + copy);
        Commands.logIn(server, "copied").close();
    }

    @Test
    void aLinkToTheDirectoryIsNoCopy(@TempDir Path other) throws Exception {
        Path link = Files.createSymbolicLink(other.resolve("link"), data);

        assertEquals(
                new AdministrationFiles(data).readPort(), new AdministrationFiles(link).readPort());
    }

    @Test
    void changesAccountsAndGroups() throws InterruptedException {
        var operations = new OperationsClient(client.channel());
        var first = new LoginName("first@example.org");
        var second = new LoginName("second@example.org");
        var group = new GroupName("group");
        Commands.addAccount(client, first.value());

        operations.run(new RenameAccount(first, second, true));
        awaitAudit("rename-account", first, "user.changes.name=\"" + second);
        assertEquals(List.of(first), client.run(new ShowAccount(second)).aliases());
        operations.run(new ChangeAlias(second, first, true));
        awaitAudit("remove-alias", second, "user.changes.name=\"" + first);
        assertEquals(List.of(), client.run(new ShowAccount(second)).aliases());
        operations.run(new ChangeAlias(second, first, false));
        awaitAudit("add-alias", second, "user.changes.name=\"" + first);

        operations.run(new DisableAccount(first));
        awaitAudit("disable-account", first, "success");
        assertTrue(client.run(new ShowAccount(second)).disabled());
        operations.run(new EnableAccount(first));
        awaitAudit("enable-account", first, "success");
        assertFalse(client.run(new ShowAccount(second)).disabled());

        operations.run(new AddToGroup(group, second));
        awaitAudit("add-to-group", second, "group.name=\"" + group);
        assertTrue(
                operations
                        .run(new ListGroups(Optional.empty(), Optional.empty(), Optional.empty()))
                        .groups()
                        .contains(group));
        log.await("event.action=\"list-groups\"");
        var users = new ListGroups(Optional.of(group), Optional.empty(), Optional.empty());
        assertEquals(List.of(second), operations.run(users).users());
        log.await("event.action=\"list-group\"", "group.name=\"" + group);
        operations.run(new RemoveFromGroup(group, second));
        awaitAudit("remove-from-group", second, "group.name=\"" + group);
        assertEquals(List.of(), operations.run(users).users());

        client.run(new DeleteAccount(second, false));
        var refusal =
                assertThrows(MailException.class, () -> operations.run(new EnableAccount(second)));
        assertEquals(MailError.NO_SUCH_ACCOUNT, refusal.error());
        awaitAudit("enable-account", second, "NO_SUCH_ACCOUNT");
        operations.run(new UndeleteAccount(second));
        awaitAudit("undelete-account", second, "success");
    }

    @Test
    void restoresMailAndEndsSessions() throws InterruptedException {
        var operations = new OperationsClient(client.channel());
        var name = new LoginName("mail@example.org");
        var inbox = Optional.of(MailboxName.INBOX);
        Commands.addAccount(client, name.value());
        try (ImapClient imap = Commands.logIn(server, name.value())) {
            imap.append("INBOX", "Subject: a\r\n\r\n".getBytes(StandardCharsets.UTF_8)).orThrow();
            var restore =
                    new RestoreMailboxes(
                            name,
                            Instant.now(),
                            inbox,
                            Optional.of(new MailboxName("Then")),
                            false,
                            false);
            assertEquals(
                    List.of("Then/INBOX 1"),
                    operations.run(restore).mailboxes().stream()
                            .map(it -> it.name() + " " + it.messages())
                            .toList());
            awaitAudit("restore-mailboxes", name, "success");

            imap.command("DELETE Then/INBOX").orThrow();
            imap.command("SELECT INBOX").orThrow();
            imap.command("STORE 1 +FLAGS (\\Deleted)").orThrow();
            imap.command("EXPUNGE").orThrow();
            assertEquals(0, operations.run(undelete(name, Optional.of("<other@a>"))).messages());
            assertEquals(1, operations.run(undelete(name, Optional.empty())).messages());
            awaitAudit("undelete-messages", name, "success");

            var list = new ListSessions(Optional.of(name), Optional.empty(), Optional.empty());
            eventually(() -> operations.run(list).sessions().size() == 1);
            String id = operations.run(list).sessions().getFirst().id();
            assertEquals(
                    1,
                    operations
                            .run(new EndSessions(new AccountOrSession(id), Optional.empty()))
                            .sessions());
            operations.run(new EndSessions(new AccountOrSession(name.value()), Optional.empty()));
            awaitAudit("end-sessions", name, "success");
        }
        var nobody = new EndSessions(new AccountOrSession("nobody"), Optional.empty());
        assertEquals(
                "no account or session has the name nobody",
                assertThrows(MailException.class, () -> operations.run(nobody)).getMessage());
    }

    private static UndeleteMessages undelete(LoginName name, Optional<String> messageId) {
        var inbox = Optional.of(MailboxName.INBOX);
        return new UndeleteMessages(
                name,
                inbox,
                Optional.empty(),
                messageId,
                Optional.empty(),
                Optional.of(new MailboxName("Back")),
                false,
                false);
    }

    private void awaitAudit(String action, LoginName account, String more)
            throws InterruptedException {
        log.await("event.action=\"" + action + '"', "user.target.name=\"" + account + '"', more);
    }
}
