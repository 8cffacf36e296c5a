package io.culver.mailbox.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.culver.accounts.access.Grant.Right;
import io.culver.accounts.access.LoginBasis;
import io.culver.accounts.session.Grants;
import io.culver.model.AccountUse;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.NewAccount.Credential;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.model.login.Identity;
import io.culver.proto.IdCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.CatchUp;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.Grant;
import io.culver.proto.mailbox.v1.ListRequest;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.RenewRequest;
import io.culver.proto.mailbox.v1.SetAclRequest;
import io.culver.proto.mailbox.v1.WatchRequest;
import io.culver.proto.mailbox.v1.WatchResponse;
import io.culver.proto.trust.GrantHeader;
import io.culver.proto.trust.MethodCallers;
import io.culver.proto.trust.ProcessRole;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a front end with a certificate can do, with and without grants. */
class GrantCheckTest {
    private static final String FRONT_END = "spiffe://culver/frontend-imap/mail1";
    private static final String OTHER_FRONT_END = "spiffe://culver/frontend-imap/mail2";

    private static final byte[] MAIL = RunningService.mail("news");

    private RunningService running;
    private Channel frontEnd;

    @BeforeEach
    void start() throws IOException {
        running = new RunningService();
        frontEnd = running.from(FRONT_END);
    }

    @AfterEach
    void stop() {
        running.close();
    }

    /** Watch serves many accounts, and has tests of its own. */
    private List<MethodDescriptor<Message, Message>> methodsForAccounts() {
        return running.service.services().stream()
                .flatMap(service -> service.getMethods().stream())
                .map(GrantCheckTest::descriptor)
                .filter(method -> MethodCallers.allow(ProcessRole.FRONTEND_IMAP, method))
                .filter(method -> !GrantCheck.WITHOUT_GRANT.contains(method))
                .filter(method -> !method.equals(ChangesGrpc.getWatchMethod()))
                .toList();
    }

    private static MethodDescriptor<Message, Message> descriptor(
            ServerMethodDefinition<?, ?> method) {
        return descriptor(method.getMethodDescriptor());
    }

    @SuppressWarnings("unchecked") // all requests and responses are protobuf messages
    private static MethodDescriptor<Message, Message> descriptor(MethodDescriptor<?, ?> method) {
        return (MethodDescriptor<Message, Message>) method;
    }

    @Test
    void everyMethodOfFrontEndsNeedsAGrantForItsAccount() throws IOException {
        ByteString other = running.addAccount("eve@example.org", "password");
        Octets forOther = token(other, FRONT_END, Clock.systemUTC());
        Octets ofOther = token(running.account, OTHER_FRONT_END, Clock.systemUTC());
        Instant past = Instant.now().minus(Grants.VALIDITY).minusSeconds(1);
        Octets expired = token(running.account, FRONT_END, Clock.fixed(past, ZoneOffset.UTC));
        Octets valid = token(running.account, FRONT_END, Clock.systemUTC());
        byte[] changed = valid.toArray();
        changed[changed.length - 1] ^= 1;

        assertTrue(methodsForAccounts().size() > 20);
        for (var method : methodsForAccounts()) {
            assertRefused("request without an account", method, valid, type(method));
            Message request = withAccount(type(method));
            assertRefused("no grant", method, Octets.EMPTY, request);
            assertRefused("grant for another account", method, forOther, request);
            assertRefused("grant of another front end", method, ofOther, request);
            assertRefused("expired grant", method, expired, request);
            assertRefused("forged grant", method, Octets.wrap(changed), request);
            assertNotEquals(
                    Status.Code.PERMISSION_DENIED,
                    call(method, valid, request).getCode(),
                    method.getFullMethodName());
        }
    }

    private void assertRefused(
            String reason,
            MethodDescriptor<Message, Message> method,
            Octets token,
            Message request) {
        Status result = call(method, token, request);
        String name = method.getFullMethodName();
        assertEquals(Status.Code.PERMISSION_DENIED, result.getCode(), name);
        assertEquals(reason, result.getDescription(), name);
    }

    private Octets token(ByteString account, String holder, Clock clock) {
        return token(account, EnumSet.allOf(Right.class), holder, clock);
    }

    private Octets token(ByteString account, Set<Right> rights, String holder, Clock clock) {
        var identity =
                new Identity(IdCodec.accountId(account), new LoginName("ada"), Identity.PASSWORD);
        return new Grants(running.store.accounts().grants(), clock, new SecureRandom())
                .issue(
                        identity,
                        LoginBasis.of(identity),
                        rights,
                        clock.instant(),
                        "session",
                        holder);
    }

    /** Sends one request and reads all responses. */
    private Status call(MethodDescriptor<Message, Message> method, Octets token, Message request) {
        try {
            ClientCalls.blockingServerStreamingCall(
                            with(token),
                            method,
                            CallOptions.DEFAULT.withDeadlineAfter(RunningService.PATIENCE),
                            request)
                    .forEachRemaining(_ -> {});
            return Status.OK;
        } catch (StatusRuntimeException failure) {
            return failure.getStatus();
        }
    }

    private Channel with(Octets token) {
        var headers = new Metadata();
        headers.put(GrantHeader.KEY, token.toArray());
        return ClientInterceptors.intercept(
                frontEnd, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static Message type(MethodDescriptor<Message, Message> method) {
        var requests =
                (MethodDescriptor.PrototypeMarshaller<Message>) method.getRequestMarshaller();
        return Objects.requireNonNull(requests.getMessagePrototype());
    }

    /** Sets the account id, wherever the request has it. */
    private Message withAccount(Message empty) {
        Message.Builder message = empty.toBuilder();
        for (FieldDescriptor field : empty.getDescriptorForType().getFields()) {
            if (field.getName().equals("account_id")) {
                return message.setField(field, running.account).build();
            }
        }
        for (FieldDescriptor field : empty.getDescriptorForType().getFields()) {
            if (field.getName().equals("start")) {
                return message.setField(
                                field, withAccount(message.newBuilderForField(field).build()))
                        .build();
            }
        }
        throw new AssertionError("no account in " + empty.getDescriptorForType().getFullName());
    }

    /** The rights are in the log of the account that they use. */
    @Test
    void usersOfOtherAccountsNeedTheGrantOfTheirOwn() throws IOException {
        ByteString user = running.addAccount("eve@example.org", "password");
        var use = AccountUse.by(IdCodec.accountId(user), IdCodec.accountId(running.account));
        var list = ListRequest.newBuilder().setAccountId(IdCodec.encode(use)).build();
        MethodDescriptor<Message, Message> method = descriptor(MailboxesGrpc.getListMethod());
        assertEquals(Status.OK, call(method, token(user, FRONT_END, Clock.systemUTC()), list));
        assertRefused(
                "grant for another account",
                method,
                token(running.account, FRONT_END, Clock.systemUTC()),
                list);
    }

    @Test
    void aGrantForReadingAllowsNoChanges() {
        Octets token = token(running.account, Set.of(Right.READ), FRONT_END, Clock.systemUTC());
        for (var method : methodsForAccounts()) {
            Message request = withAccount(type(method));
            boolean isDenied =
                    call(method, token, request).getCode() == Status.Code.PERMISSION_DENIED;
            assertEquals(RequestAccount.isChange(request), isDenied, method.getFullMethodName());
        }
    }

    @Test
    void aLoginReturnsAGrantThatCanBeRenewed() throws IOException {
        Octets first = OctetsCodec.decode(logIn().getToken());
        assertWorks(first);
        Octets second = OctetsCodec.decode(renew(first).getToken());
        assertWorks(second);

        running.accounts()
                .setPassword(
                        new LoginName("ada@example.org"),
                        new Credential.Password(Secret.of("new password")));
        assertEquals(Grant.getDefaultInstance(), renew(first));
        assertEquals(Grant.getDefaultInstance(), renew(second));
    }

    private Grant logIn() {
        return DirectoryGrpc.newBlockingStub(frontEnd)
                .withDeadlineAfter(RunningService.PATIENCE)
                .logIn(RunningService.login("ada@example.org", "correct horse"))
                .getAccepted()
                .getGrant();
    }

    private Grant renew(Octets token) {
        return DirectoryGrpc.newBlockingStub(frontEnd)
                .withDeadlineAfter(RunningService.PATIENCE)
                .renew(RenewRequest.newBuilder().addTokens(OctetsCodec.encode(token)).build())
                .getGrants(0);
    }

    private void assertWorks(Octets token) {
        var request = ListRequest.newBuilder().setAccountId(running.account).build();
        var list =
                MailboxesGrpc.newBlockingStub(with(token))
                        .withDeadlineAfter(RunningService.PATIENCE)
                        .list(request);
        assertEquals(6, list.getMailboxesCount());
    }

    /** REPLACE removes a message, and catching up reads a mailbox. */
    @Test
    void deliveriesOnlyAddMessages() throws Exception {
        Channel lmtp = running.from("spiffe://culver/lmtp");
        var start =
                AppendRequest.Start.newBuilder()
                        .setAccountId(running.account)
                        .setOpId(RunningService.newOp())
                        .setMailbox("INBOX")
                        .setOctets(MAIL.length);
        append(lmtp, start);
        start.setOpId(RunningService.newOp())
                .setReplaced(AppendRequest.Replaced.newBuilder().setMailboxId(1).setUid(1));
        assertEquals(
                MailError.PERMISSION_DENIED, RunningService.refusal(() -> append(lmtp, start)));
        start.clearReplaced().setCatchUp(CatchUp.newBuilder().setMailboxId(1));
        assertEquals(
                MailError.PERMISSION_DENIED, RunningService.refusal(() -> append(lmtp, start)));
    }

    private static void append(Channel caller, AppendRequest.Start.Builder start) throws Exception {
        var call =
                MessagesGrpc.newBlockingV2Stub(caller)
                        .withDeadlineAfter(RunningService.PATIENCE)
                        .append();
        RunningService.write(call, AppendRequest.newBuilder().setStart(start).build());
        RunningService.write(call, RunningService.piece(MAIL));
        RunningService.commit(call);
    }

    /** Every change of an account is announced before later ones of other accounts. */
    @Test
    void watchesOnlyAccountsWithAGrant() throws Exception {
        ByteString other = running.addAccount("eve@example.org", "password");
        BlockingQueue<ByteString> changed = new LinkedBlockingQueue<>();
        StreamObserver<WatchRequest> watch =
                ChangesGrpc.newStub(frontEnd).watch(new ChangedAccounts(changed));
        Octets forOther = token(other, FRONT_END, Clock.systemUTC());
        watch.onNext(subscribe(running.account, forOther));
        watch.onNext(subscribe(running.account, Octets.EMPTY));
        watch.onNext(subscribe(other, forOther));
        assertEquals(other, changed.poll(RunningService.PATIENCE.toSeconds(), TimeUnit.SECONDS));

        create(running.account);
        create(other);
        assertEquals(other, changed.poll(RunningService.PATIENCE.toSeconds(), TimeUnit.SECONDS));
        watch.onCompleted();
    }

    /** The first event comes with the subscription, which needs a right on some mailbox. */
    @Test
    void watchesSharedAccountsWithTheGrantOfTheUser() throws Exception {
        ByteString user = running.addAccount("eve@example.org", "password");
        ByteString guest =
                IdCodec.encode(
                        AccountUse.by(IdCodec.accountId(user), IdCodec.accountId(running.account)));
        Octets token = token(user, FRONT_END, Clock.systemUTC());
        BlockingQueue<ByteString> changed = new LinkedBlockingQueue<>();
        StreamObserver<WatchRequest> watch =
                ChangesGrpc.newStub(frontEnd).watch(new ChangedAccounts(changed));
        watch.onNext(subscribe(guest, token));
        watch.onNext(subscribe(user, token));
        assertEquals(user, changed.poll(RunningService.PATIENCE.toSeconds(), TimeUnit.SECONDS));

        running.mailboxes()
                .setAcl(
                        SetAclRequest.newBuilder()
                                .setAccountId(running.account)
                                .setOpId(RunningService.newOp())
                                .setName("INBOX")
                                .setIdentifier("eve@example.org")
                                .setChange(SetAclRequest.Change.REPLACE)
                                .setRights("lr")
                                .setOwner("ada@example.org")
                                .build());
        watch.onNext(subscribe(guest, token));
        assertEquals(
                running.account,
                changed.poll(RunningService.PATIENCE.toSeconds(), TimeUnit.SECONDS));
        watch.onCompleted();
    }

    private void create(ByteString account) {
        var request =
                CreateRequest.newBuilder()
                        .setAccountId(account)
                        .setOpId(RunningService.newOp())
                        .setName("new")
                        .build();
        running.mailboxes().create(request);
    }

    private static WatchRequest subscribe(ByteString account, Octets token) {
        return WatchRequest.newBuilder()
                .setSubscribe(
                        WatchRequest.Subscribe.newBuilder()
                                .setAccountId(account)
                                .setGrant(OctetsCodec.encode(token)))
                .build();
    }

    private record ChangedAccounts(BlockingQueue<ByteString> accounts)
            implements StreamObserver<WatchResponse> {
        @Override
        public void onNext(WatchResponse event) {
            accounts.add(event.getAccountId());
        }

        @Override
        public void onError(Throwable failure) {
            accounts.add(ByteString.EMPTY);
        }

        @Override
        public void onCompleted() {}
    }
}
