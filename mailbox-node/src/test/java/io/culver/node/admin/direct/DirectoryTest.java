package io.culver.node.admin.direct;

import static io.culver.mailbox.grpc.RunningService.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.culver.accounts.limits.AccountLimits;
import io.culver.mailbox.grpc.RunningService;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.Secret;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.admin.account.SetPassword;
import io.culver.node.admin.account.UndeleteAccount;
import io.culver.node.admin.listing.ListAccounts;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.AccountIdsRequest;
import io.culver.proto.mailbox.v1.AddAccountRequest;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.FindAccountRequest;
import io.culver.proto.mailbox.v1.ListRequest;
import io.culver.proto.mailbox.v1.ListResponse;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.RenewRequest;
import io.culver.proto.model.v1.ModelProto;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logins and the administration of accounts. */
@Tag("slow")
class DirectoryTest {
    @TempDir private Path folder;
    private AdministeredService running;

    @BeforeEach
    void start() throws IOException {
        running = AdministeredService.withRealHashes(folder, MemoryStore.open());
    }

    @AfterEach
    void stop() {
        running.close();
    }

    @Test
    void opensTheAccountForItsPasswordInAnyCaseOfTheName() {
        assertEquals(running.account, logIn("ada@example.org", "correct horse"));
        assertEquals(running.account, logIn("ADA@Example.org", "correct horse"));
    }

    @Test
    void refusesUnknownUsersAndWrongPasswordsAlike() {
        for (int i = 0; i < 2; i++) {
            assertEquals(
                    MailError.AUTHENTICATION_FAILED,
                    refusal(() -> logIn("ada@example.org", "wrong")));
            assertEquals(
                    MailError.AUTHENTICATION_FAILED,
                    refusal(() -> logIn("eve@example.org", "correct horse")));
        }
    }

    /** Otherwise the response time would reveal which users exist. */
    @Test
    void hashesOnceForAnUnknownUserAndForAWrongPassword() {
        for (String login : List.of("eve@example.org", "ada@example.org", "eve@example.org")) {
            long before = hashings();
            assertEquals(MailError.AUTHENTICATION_FAILED, refusal(() -> logIn(login, "wrong")));
            assertEquals(before + 1, hashings());
        }
    }

    /** Accounts are often used right after they were created. */
    @Test
    void hashesThePasswordOfANewAccountOnce() throws IOException {
        long before = hashings();
        ByteString eve = running.addByCall("eve@example.org", "correct horse");
        assertEquals(eve, logIn("eve@example.org", "correct horse"));
        assertEquals(before + 1, hashings());
    }

    private long hashings() {
        return running.meters.timer("culver_password_hash_seconds").count();
    }

    @Test
    void refusesPasswordsThatAreEmptyOrTooLong() throws IOException {
        String longest = "x".repeat(AccountLimits.PASSWORD_OCTETS);

        assertEquals(MailError.AUTHENTICATION_FAILED, refusal(() -> logIn("ada@example.org", "")));
        assertEquals(
                MailError.AUTHENTICATION_FAILED,
                refusal(() -> logIn("ada@example.org", longest + "x")));
        assertEquals(MailError.INVALID, refusal(() -> setPassword("ada@example.org", "")));
        assertEquals(
                MailError.INVALID, refusal(() -> setPassword("ada@example.org", longest + "x")));
        setPassword("ada@example.org", longest);
        assertEquals(running.account, logIn("ada@example.org", longest));
    }

    @Test
    void forgetsAVerifiedPasswordOnceItIsChanged() throws IOException {
        assertEquals(running.account, logIn("ada@example.org", "correct horse"));

        setPassword("ada@example.org", "battery staple");

        assertEquals(
                MailError.AUTHENTICATION_FAILED,
                refusal(() -> logIn("ada@example.org", "correct horse")));
        assertEquals(running.account, logIn("ada@example.org", "battery staple"));
    }

    /** CVE-2025-30189: a cache that served one user's login to all. */
    @Test
    void neverAcceptsAnotherUsersCachedPassword() throws IOException {
        ByteString eve = running.addByCall("eve@example.org", "correct horse");

        assertEquals(running.account, logIn("ada@example.org", "correct horse"));
        assertEquals(eve, logIn("eve@example.org", "correct horse"));
        setPassword("eve@example.org", "other");
        assertEquals(
                MailError.AUTHENTICATION_FAILED,
                refusal(() -> logIn("eve@example.org", "correct horse")));
    }

    @Test
    void limitsAFloodOfLogins() throws Exception {
        setPassword("ada@example.org", "battery staple");
        Map<String, Long> results =
                inParallel(200, i -> () -> outcome("ada@example.org", "guess " + i));

        assertEquals(
                200,
                results.getOrDefault("AUTHENTICATION_FAILED", 0L)
                        + results.getOrDefault("UNAVAILABLE", 0L));
        assertTrue(results.containsKey("UNAVAILABLE"), "all 200 were hashed");
        assertTrue(results.containsKey("AUTHENTICATION_FAILED"), "none was hashed");
        assertEquals(
                results.getOrDefault("UNAVAILABLE", 0L).doubleValue(),
                running.meters.counter("culver_limit_hits_total", "limit", "hashing-wait").count());
        assertEquals(running.account, logIn("ada@example.org", "battery staple"));
    }

    @Test
    void hashesOnceForConcurrentLoginsOfOneClient() throws Exception {
        setPassword("ada@example.org", "battery staple");
        long before = hashings();
        Map<String, Long> results =
                inParallel(
                        AccountLimits.HASHING_QUEUE / 2,
                        _ -> () -> outcome("ada@example.org", "battery staple"));

        assertEquals(Map.of("OK", AccountLimits.HASHING_QUEUE / 2L), results);
        assertEquals(before + 1, hashings());
    }

    @Test
    void anotherNodeNeedsNoHashOnceItHasRenewedASession(@TempDir Path other) throws IOException {
        delete("ada@example.org"); // each node adds this account
        running.addByCall("eve@example.org", "secret");
        var login = RunningService.login("eve@example.org", "secret");
        var grant = running.directory().logIn(login).getAccepted().getGrant();
        try (var node = AdministeredService.withRealHashes(other, running.store)) {
            var hashes = node.meters.timer("culver_password_hash_seconds");
            long before = hashes.count();

            node.directory()
                    .renew(
                            RenewRequest.newBuilder()
                                    .addTokens(grant.getToken())
                                    .addReminders(grant.getReminder())
                                    .build());
            node.directory().logIn(login);

            assertEquals(before, hashes.count());
            setPassword("eve@example.org", "other");
            assertEquals(
                    MailError.AUTHENTICATION_FAILED, refusal(() -> node.directory().logIn(login)));
        }
    }

    @Test
    void createsTheUsualMailboxes() {
        ListResponse list =
                running.mailboxes()
                        .list(ListRequest.newBuilder().setAccountId(running.account).build());

        Map<String, ModelProto.SpecialUse> uses = new TreeMap<>();
        list.getMailboxesList()
                .forEach(mailbox -> {
                    assertTrue(mailbox.getSubscribed());
                    uses.put(mailbox.getName(), mailbox.getUse());
                });
        assertEquals(
                Map.of(
                        "INBOX", ModelProto.SpecialUse.SPECIAL_USE_UNSPECIFIED,
                        "Archive", ModelProto.SpecialUse.ARCHIVE,
                        "Drafts", ModelProto.SpecialUse.DRAFTS,
                        "Junk", ModelProto.SpecialUse.JUNK,
                        "Sent", ModelProto.SpecialUse.SENT,
                        "Trash", ModelProto.SpecialUse.TRASH),
                uses);
    }

    @Test
    void refusesALoginNameThatIsTaken() {
        assertEquals(
                MailError.ALREADY_EXISTS,
                refusal(() -> running.addByCall("Ada@example.org", "password")));
    }

    @Test
    void listsFindsAndDeletesAccounts() throws IOException {
        ByteString eve = running.addByCall("eve@example.org", "password");
        var find = FindAccountRequest.newBuilder().setLogin("eve@example.org").build();
        assertEquals(eve, running.administration().findAccount(find).getAccountId());
        assertEquals(List.of("ada@example.org", "eve@example.org"), logins());
        assertEquals(Set.of(running.account, eve), ids());

        delete("eve@example.org");

        assertEquals(List.of("ada@example.org"), logins());
        assertEquals(Set.of(running.account), ids());
        assertEquals(
                MailError.NO_SUCH_ACCOUNT,
                refusal(() -> running.administration().findAccount(find)));
        assertEquals(
                MailError.AUTHENTICATION_FAILED,
                refusal(() -> logIn("eve@example.org", "password")));
    }

    @Test
    void restoresTheAccountThatWasDeletedLast() throws IOException {
        var login = "eve@example.org";
        var undelete = new UndeleteAccount(new LoginName(login));
        assertEquals(MailError.NO_SUCH_ACCOUNT, refusal(() -> running.run(undelete)));
        running.addByCall(login, "first");
        delete(login);
        ByteString second = running.addByCall(login, "second");
        assertEquals(MailError.ALREADY_EXISTS, refusal(() -> running.run(undelete)));
        delete(login);
        var list = ListRequest.newBuilder().setAccountId(second).build();
        assertEquals(MailError.NO_SUCH_ACCOUNT, refusal(() -> running.mailboxes().list(list)));

        running.run(undelete);

        assertEquals(second, logIn(login, "second"));
        assertEquals(6, running.mailboxes().list(list).getMailboxesCount());
    }

    private void delete(String login) throws IOException {
        running.run(new DeleteAccount(new LoginName(login), false));
    }

    @Test
    void requiresTheTokenForAdministration() {
        var headers = new Metadata();
        headers.put(
                Metadata.Key.of("culver-administration-token", Metadata.ASCII_STRING_MARSHALLER),
                "guess");
        var list = ListRequest.newBuilder().setAccountId(running.account).build();
        var add = AddAccountRequest.newBuilder().setLogin("eve").build();

        assertEquals(
                MailError.PERMISSION_DENIED,
                refusal(() ->
                        AdministrationGrpc.newBlockingStub(running.administrationChannel)
                                .addAccount(add)));
        assertEquals(
                MailError.PERMISSION_DENIED,
                refusal(() ->
                        MailboxesGrpc.newBlockingStub(running.administrationChannel)
                                .withInterceptors(
                                        MetadataUtils.newAttachHeadersInterceptor(headers))
                                .list(list)));
    }

    private String outcome(String login, String password) {
        try {
            return logIn(login, password).equals(running.account) ? "OK" : "another account";
        } catch (RuntimeException e) {
            return refusal(
                            () -> {
                                throw e;
                            })
                    .name();
        }
    }

    private static Map<String, Long> inParallel(int count, IntFunction<Callable<String>> call)
            throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<String> results = new ArrayList<>();
            for (Future<String> result :
                    threads.invokeAll(IntStream.range(0, count).mapToObj(call).toList())) {
                results.add(result.get());
            }
            return results.stream()
                    .collect(Collectors.groupingBy(result -> result, Collectors.counting()));
        }
    }

    private ByteString logIn(String login, String password) {
        return running.directory()
                .logIn(RunningService.login(login, password))
                .getAccepted()
                .getAccountId();
    }

    private void setPassword(String login, String password) throws IOException {
        running.run(SetPassword.of(new LoginName(login), Secret.of(password)));
    }

    @Test
    void checksOnlyTheRequestedAccounts() throws IOException {
        ByteString frozen = running.addByCall("eve@example.org", "password");
        ByteString deleted = running.addByCall("fred@example.org", "password");
        ByteString unknown = IdCodec.encode(new AccountId(new UUID(1, 2)));
        AccountLog.freeze(running.store.accountLog(), IdCodec.accountId(frozen));
        delete("fred@example.org");

        var request = AccountIdsRequest.newBuilder().addAllAmong(List.of(unknown, deleted, frozen));
        var response = running.directory().accountIds(request.build()).next();
        assertEquals(List.of(frozen), response.getAccountIdsList());

        request.addAllAmong(Collections.nCopies(1_000, unknown));
        assertEquals(
                MailError.INVALID,
                refusal(() -> running.directory().accountIds(request.build()).next()));
    }

    private Set<ByteString> ids() {
        Set<ByteString> ids = new HashSet<>();
        running.directory()
                .accountIds(AccountIdsRequest.getDefaultInstance())
                .forEachRemaining(it -> ids.addAll(it.getAccountIdsList()));
        return ids;
    }

    private List<String> logins() throws IOException {
        return running.run(ListAccounts.of(Optional.empty())).accounts().stream()
                .map(it -> it.account().value())
                .sorted()
                .toList();
    }
}
