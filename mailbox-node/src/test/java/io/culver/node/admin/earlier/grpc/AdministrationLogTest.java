package io.culver.node.admin.earlier.grpc;

import static io.culver.mailbox.grpc.RunningService.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.MethodDescriptor;
import io.culver.model.MailError;
import io.culver.proto.log.AuditLine;
import io.culver.proto.mailbox.v1.AddAccountsRequest;
import io.culver.proto.mailbox.v1.AddAliasRequest;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.AdministrationOuterClass;
import io.culver.proto.mailbox.v1.DeleteAccountRequest;
import io.culver.proto.mailbox.v1.DisableAccountRequest;
import io.culver.proto.mailbox.v1.ListAccountsRequest;
import io.culver.proto.mailbox.v1.RenameAccountRequest;
import io.culver.proto.mailbox.v1.SetPasswordRequest;
import io.culver.proto.mailbox.v1.SetQuotaRequest;
import io.culver.proto.mailbox.v1.UndeleteAccountRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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
        var administration = running.administration();
        running.addByCall(LOGIN, PASSWORD);
        administration.setPassword(
                SetPasswordRequest.newBuilder()
                        .setLogin(LOGIN)
                        .setPassword(ByteString.copyFromUtf8(PASSWORD))
                        .build());
        administration.setQuota(SetQuotaRequest.newBuilder().setLogin(LOGIN).build());
        var delete = DeleteAccountRequest.newBuilder().setLogin(LOGIN).build();
        administration.deleteAccount(delete);
        assertEquals(
                MailError.NO_SUCH_ACCOUNT, refusal(() -> administration.deleteAccount(delete)));
        administration.undeleteAccount(UndeleteAccountRequest.newBuilder().setLogin(LOGIN).build());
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
        var administration = running.administration();
        running.addByCall(LOGIN, PASSWORD);
        String alias = "alias-of-" + LOGIN;
        administration.addAlias(
                AddAliasRequest.newBuilder().setLogin(LOGIN).setAlias(alias).build());
        administration.renameAccount(
                RenameAccountRequest.newBuilder().setLogin(LOGIN).setNewLogin(alias).build());
        administration.disableAccount(DisableAccountRequest.newBuilder().setLogin(alias).build());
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
        var request = AddAccountsRequest.newBuilder();
        request.addAccountsBuilder().setLogin(LOGIN).setPassword(ByteString.copyFromUtf8(PASSWORD));
        request.addAccountsBuilder().setLogin("second-" + LOGIN).setPasswordHash("{DES}x");
        running.administration().addAccounts(request.build());
        request.removeAccounts(1);
        running.administration().addAccounts(request.build());

        List<String> logged = lines.about(LOGIN);
        assertEquals(2, logged.size());
        assertEquals(line("add-account", "event.outcome=success"), logged.getFirst());
        assertTrue(logged.getLast().contains("{DES}: not supported"), logged.getLast());
        assertEquals(2, lines.about("event.action=add-accounts ").size());
    }

    @Test
    void logsCommandsWithoutTheToken() {
        var stranger = AdministrationGrpc.newBlockingStub(running.administrationChannel);
        var list = ListAccountsRequest.getDefaultInstance();
        assertEquals(
                MailError.PERMISSION_DENIED, refusal(() -> stranger.listAccounts(list).hasNext()));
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
        assertEquals(List.of("AddAccounts", "ListAccounts", "ShowLives", "BackUp"), without);
    }
}
