package io.culver.node.admin.direct;

import static io.culver.mailbox.grpc.RunningService.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.google.protobuf.Descriptors.MethodDescriptor;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.Secret;
import io.culver.node.admin.account.AddAccounts;
import io.culver.node.admin.account.ChangeAlias;
import io.culver.node.admin.account.ChangeQuota;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.admin.account.DisableAccount;
import io.culver.node.admin.account.QuotaAmount;
import io.culver.node.admin.account.RenameAccount;
import io.culver.node.admin.account.SetPassword;
import io.culver.node.admin.account.UndeleteAccount;
import io.culver.node.admin.listing.ListAccounts;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.proto.log.AuditLine;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.AdministrationOuterClass;
import io.culver.proto.mailbox.v1.FindAccountRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** The operators' commands are logged with their accounts and results. */
@Isolated("reads what is logged")
class AdministrationLogTest {
    /** Only this test's accounts have such names. */
    private static final String LOGIN = "audited@example.org";

    private static final LoginName NAME = new LoginName(LOGIN);
    private static final String PASSWORD = "correct horse";

    private final Logger logger = (Logger) LoggerFactory.getLogger(AuditLine.LOGGER);
    private final Lines lines = new Lines();
    private AdministeredService running;

    private static final class Lines extends AppenderBase<ILoggingEvent> {
        private final List<String> all = new CopyOnWriteArrayList<>();

        @Override
        protected void append(ILoggingEvent event) {
            all.add(
                    event.getKeyValuePairs().stream()
                            .map(pair -> pair.key + "=" + pair.value)
                            .collect(Collectors.joining(" ")));
        }

        List<String> about(String text) {
            return all.stream().filter(line -> line.contains(text)).toList();
        }
    }

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        lines.setContext(logger.getLoggerContext());
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
        running = new AdministeredService(folder);
    }

    @AfterEach
    void stop() {
        running.close();
        logger.setLevel(null);
        logger.detachAppender(lines);
    }

    private static String line(String action, String result) {
        return "event.category=iam event.action=%s %s user.target.name=%s"
                .formatted(action, result, LOGIN);
    }

    @Test
    void logsEachCommandWithItsResult() throws IOException {
        running.addByCall(LOGIN, PASSWORD);
        running.run(SetPassword.of(NAME, Secret.of(PASSWORD)));
        running.run(
                new ChangeQuota(
                        NAME,
                        Optional.of(new QuotaAmount("1G")),
                        Optional.empty(),
                        Optional.empty()));
        var delete = new DeleteAccount(NAME, false);
        running.run(delete);
        assertEquals(MailError.NO_SUCH_ACCOUNT, refusal(() -> running.run(delete)));
        running.run(new UndeleteAccount(NAME));
        String success = "event.outcome=success";
        assertEquals(
                List.of(
                        line("add-account", success),
                        line("set-password", success),
                        line("set-quota", success),
                        line("delete-account", success),
                        line(
                                "delete-account",
                                "event.outcome=failure event.reason=NO_SUCH_ACCOUNT"),
                        line("undelete-account", success)),
                lines.about(LOGIN));
        assertEquals(List.of(), lines.about(PASSWORD));
    }

    @Test
    void logsNewNames() throws IOException {
        running.addByCall(LOGIN, PASSWORD);
        String alias = "alias-of-" + LOGIN;
        running.run(new ChangeAlias(NAME, new LoginName(alias), false));
        running.run(new RenameAccount(NAME, new LoginName(alias), false));
        running.run(new DisableAccount(new LoginName(alias)));
        String success = "event.outcome=success";
        assertEquals(
                List.of(
                        line("add-account", success),
                        line("add-alias", success) + " user.changes.name=" + alias,
                        line("rename-account", success) + " user.changes.name=" + alias,
                        line("disable-account", success).replace(LOGIN, alias)),
                lines.about(LOGIN));
    }

    @Test
    void logsEachNewAccountOfMany() throws IOException {
        String first = "account,password,hash\n%s,%s,\n".formatted(LOGIN, PASSWORD);
        addAll(first + "second-" + LOGIN + ",,{DES}x\n");
        addAll(first);

        // Accounts are added concurrently. Sorted, the failure comes first.
        List<String> logged = lines.about(LOGIN).stream().sorted().toList();
        assertEquals(2, logged.size());
        assertEquals(line("add-account", "event.outcome=success"), logged.getLast());
        assertTrue(logged.getFirst().contains("{DES}: not supported"), logged.getFirst());
        assertEquals(2, lines.about("event.action=add-accounts ").size());
    }

    private void addAll(String csv) throws IOException {
        var octets = new ByteArrayInputStream(csv.getBytes(StandardCharsets.UTF_8));
        StoredFile file = running.operations().upload("accounts.csv", octets);
        running.run(AddAccounts.of(file, Optional.empty(), false));
    }

    @Test
    void logsCommandsWithoutTheToken() {
        var stranger = AdministrationGrpc.newBlockingStub(running.administrationChannel);
        var find = FindAccountRequest.getDefaultInstance();
        var operations = new OperationsClient(running.administrationChannel);

        assertEquals(MailError.PERMISSION_DENIED, refusal(() -> stranger.findAccount(find)));
        assertEquals(
                MailError.PERMISSION_DENIED,
                refusal(() -> operations.run(ListAccounts.of(Optional.empty()))));

        assertEquals(1, lines.about("find-account event.outcome=failure").size());
        assertEquals(1, lines.about("list-accounts event.outcome=failure").size());
    }

    /** The log takes the account from the request's field {@code login}. */
    @Test
    void requestsNameTheirAccount() {
        List<String> without =
                AdministrationOuterClass.getDescriptor().getServices().stream()
                        .flatMap(service -> service.getMethods().stream())
                        .filter(method -> method.getInputType().findFieldByName("login") == null)
                        .map(MethodDescriptor::getName)
                        .toList();
        assertEquals(List.of("ShowLives", "BackUp"), without);
    }
}
