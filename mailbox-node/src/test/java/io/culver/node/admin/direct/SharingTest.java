package io.culver.node.admin.direct;

import static io.culver.mailbox.grpc.RunningService.mail;
import static io.culver.mailbox.grpc.RunningService.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.culver.mailbox.grpc.RequestAccount;
import io.culver.mailbox.grpc.RunningService;
import io.culver.model.AccountUse;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.SearchCriteria;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.email.EmailFilter;
import io.culver.model.email.EmailQuery;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.admin.account.UndeleteAccount;
import io.culver.node.admin.group.AddToGroup;
import io.culver.node.admin.group.RemoveFromGroup;
import io.culver.proto.CriteriaCodec;
import io.culver.proto.EmailCodec;
import io.culver.proto.FlagCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.mailbox.v1.AclRequest;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.DescribeRequest;
import io.culver.proto.mailbox.v1.EmailStateRequest;
import io.culver.proto.mailbox.v1.EmailsGrpc;
import io.culver.proto.mailbox.v1.FetchRequest;
import io.culver.proto.mailbox.v1.ListRequest;
import io.culver.proto.mailbox.v1.ListResponse;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.MyRightsRequest;
import io.culver.proto.mailbox.v1.OpenRequest;
import io.culver.proto.mailbox.v1.OwnersRequest;
import io.culver.proto.mailbox.v1.OwnersResponse;
import io.culver.proto.mailbox.v1.SearchMailboxesRequest;
import io.culver.proto.mailbox.v1.SetAclRequest;
import io.culver.proto.mailbox.v1.StoreRequest;
import io.culver.proto.model.v1.ModelProto;
import io.culver.proto.trust.MethodCallers;
import io.culver.proto.trust.ProcessRole;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls of users for mailboxes of another account. RFC 4314. Rules L8, L9, L10. */
class SharingTest {
    private static final String FRED = "fred@example.org";
    private static final UidSet ALL = UidSet.of(new Uid(1), new Uid(Uid.MAX));

    /** Methods whose responses are empty for users without rights. */
    private static final Set<MethodDescriptor<?, ?>> RETURN_WHAT_IS_VISIBLE =
            Set.of(
                    MailboxesGrpc.getListMethod(),
                    MessagesGrpc.getSearchMailboxesMethod(),
                    ChangesGrpc.getSinceMethod());

    @TempDir private Path folder;
    private AdministeredService running;
    private ByteString fred;
    private long inbox;

    @BeforeEach
    void start() throws Exception {
        running = new AdministeredService(folder);
        fred = guest(running.addAccount(FRED, "password"));
        inbox = running.open("INBOX").getStatus().getMailboxId();
        running.append("INBOX", mail("one"));
    }

    private ByteString guest(ByteString user) {
        return IdCodec.encode(
                AccountUse.by(IdCodec.accountId(user), IdCodec.accountId(running.account)));
    }

    @AfterEach
    void stop() {
        running.close();
    }

    private void share(String mailbox, String identifier, String rights) {
        set(running.account, mailbox, identifier, SetAclRequest.Change.REPLACE, rights);
    }

    private void set(
            ByteString account,
            String mailbox,
            String identifier,
            SetAclRequest.Change change,
            String rights) {
        running.mailboxes()
                .setAcl(
                        SetAclRequest.newBuilder()
                                .setAccountId(account)
                                .setOpId(RunningService.newOp())
                                .setName(mailbox)
                                .setIdentifier(identifier)
                                .setOwner("ada@example.org")
                                .setChange(change)
                                .setRights(rights)
                                .build());
    }

    /** Rights of the user, of everybody and negative ones. */
    @Test
    void returnsRightsAsTheyAreSet() {
        share("INBOX", "anyone", "lr");
        share("INBOX", FRED, "lrswi");
        set(running.account, "INBOX", FRED, SetAclRequest.Change.REMOVE, "w");
        share("INBOX", "-" + FRED, "i");

        assertEquals("lrs", myRights(fred, "INBOX"));
        assertEquals("lrswipkxtea", myRights(running.account, "INBOX"));
        assertEquals(List.of("lr", "lrsi", "i"), acl().stream().map(it -> it.getRights()).toList());
    }

    private String myRights(ByteString account, String mailbox) {
        var request = MyRightsRequest.newBuilder().setAccountId(account).setName(mailbox).build();
        return running.mailboxes().myRights(request).getRights();
    }

    @Test
    void refusesTheOwner() {
        assertEquals(MailError.CANNOT, refusal(() -> share("INBOX", "ada@example.org", "lr")));
        assertEquals(MailError.CANNOT, refusal(() -> share("INBOX", "-ada@example.org", "")));
    }

    /** The entries of users and of unused names look the same. Later users get no rights. */
    @Test
    void doesNotRevealWhoHasAnAccount() throws IOException {
        share("INBOX", "eve@example.org", "lr");
        share("INBOX", FRED, "lr");
        assertEquals(List.of("eve@example.org", FRED), identifiers());

        ByteString eve = guest(running.addAccount("eve@example.org", "password"));
        assertEquals(List.of(), list(eve));
        share("INBOX", "eve@example.org", "lr");
        assertEquals(List.of("INBOX"), list(eve));
        assertEquals(List.of(FRED, "eve@example.org"), identifiers());
    }

    private List<String> identifiers() {
        return acl().stream().map(it -> it.getLogin()).toList();
    }

    private List<ModelProto.AclEntry> acl() {
        var request = AclRequest.newBuilder().setAccountId(running.account).setName("INBOX");
        return running.mailboxes().acl(request.build()).getEntriesList();
    }

    @Test
    void listsOnlyVisibleMailboxes() {
        assertEquals(List.of(), list(fred));
        share("Sent", FRED, "lr");
        share("INBOX", FRED, "r");
        assertEquals(List.of("Sent"), list(fred));
    }

    private List<String> list(ByteString account) {
        return running
                .mailboxes()
                .list(ListRequest.newBuilder().setAccountId(account).build())
                .getMailboxesList()
                .stream()
                .map(ListResponse.Listed::getName)
                .toList();
    }

    @Test
    void searchesOnlyReadableMailboxes() {
        var request =
                SearchMailboxesRequest.newBuilder()
                        .setAccountId(fred)
                        .addMailboxIds(inbox)
                        .setCriteria(CriteriaCodec.encode(new SearchCriteria.All()))
                        .build();
        share("INBOX", FRED, "l");
        assertFalse(running.messages().searchMailboxes(request).hasNext());
        share("INBOX", FRED, "lr");
        assertEquals(1, running.messages().searchMailboxes(request).next().getMailboxesCount());
    }

    /** Contents are readable by a mailbox that has them, not by their numbers alone. */
    @Test
    void readsOnlyContentsOfReadableMailboxes() throws Exception {
        running.append("Sent", mail("two"));
        share("INBOX", FRED, "lr");
        var fetch =
                FetchRequest.newBuilder()
                        .setAccountId(fred)
                        .setMailboxId(inbox)
                        .setUids(UidSetCodec.encode(ALL));
        assertTrue(running.messages().fetch(fetch.build()).next().hasRows());

        var describe =
                DescribeRequest.newBuilder()
                        .setAccountId(fred)
                        .addAllEmailIds(List.of(1L, 2L, 3L, 4L, 5L));
        assertEquals(MailError.INVALID, refusal(() -> describe(describe)));
        assertEquals(1, describe(describe.setMailboxId(inbox)));

        share("INBOX", FRED, "l");
        assertEquals(MailError.PERMISSION_DENIED, refusal(() -> describe(describe)));
        assertEquals(
                MailError.PERMISSION_DENIED,
                refusal(() -> running.messages().fetch(fetch.build()).next()));
    }

    private long describe(DescribeRequest.Builder request) {
        long count = 0;
        var responses = running.messages().describe(request.build());
        while (responses.hasNext()) {
            count += responses.next().getDescriptionsCount();
        }
        return count;
    }

    /** One read finds the accounts, whoever they are. */
    @Test
    void usersFindTheAccountsThatShareWithThem() throws IOException {
        ByteString eve = running.addAccount("eve@example.org", "password");
        assertEquals(List.of(), owners(eve));
        share("INBOX", "eve@example.org", "lr");
        share("Sent", "anyone", "l");
        assertEquals(List.of("ada@example.org"), owners(eve));
        assertEquals(List.of(), owners(running.account));
    }

    @Test
    void deletedAccountsShareNothingUntilTheyAreRestored() throws IOException {
        ByteString eve = running.addAccount("eve@example.org", "password");
        share("INBOX", "eve@example.org", "lr");
        var ada = new LoginName("ada@example.org");
        running.run(new DeleteAccount(ada, false));
        assertEquals(List.of(), owners(eve));
        running.run(new UndeleteAccount(ada));
        assertEquals(List.of("ada@example.org"), owners(eve));
    }

    /** On any node, as the groups are read for each call. */
    @Test
    void usersHaveTheRightsOfTheirGroupsWhileTheyAreInThem() throws IOException {
        ByteString eve = running.addAccount("eve@example.org", "password");
        ByteString guest = guest(eve);
        share("INBOX", "$Staff", "lrsi");
        assertEquals(List.of("staff"), acl().stream().map(it -> it.getGroup()).toList());
        assertEquals(List.of(), list(guest));
        assertEquals(List.of(), owners(eve));

        group("staff", "eve@example.org", true);
        assertEquals(List.of("INBOX"), list(guest));
        assertEquals("lrsi", myRights(guest, "INBOX"));
        assertEquals(List.of("ada@example.org"), owners(eve));
        store(guest);

        group("staff", "eve@example.org", false);
        assertEquals(List.of(), list(guest));
        assertEquals(List.of(), owners(eve));
        assertEquals(MailError.NO_SUCH_MAILBOX, refusal(() -> store(guest)));
    }

    private void store(ByteString account) {
        running.messages()
                .store(
                        StoreRequest.newBuilder()
                                .setAccountId(account)
                                .setOpId(RunningService.newOp())
                                .setMailboxId(inbox)
                                .setUids(UidSetCodec.encode(ALL))
                                .setChange(
                                        FlagCodec.encode(new FlagChange.Add(Flags.of(Flag.SEEN))))
                                .build());
    }

    private void group(String group, String user, boolean isIn) throws IOException {
        if (isIn) {
            running.run(new AddToGroup(new GroupName(group), new LoginName(user)));
        } else {
            running.run(new RemoveFromGroup(new GroupName(group), new LoginName(user)));
        }
    }

    private List<String> owners(ByteString user) {
        var request = OwnersRequest.newBuilder().setAccountId(user).build();
        return running.mailboxes().owners(request).getOwnersList().stream()
                .map(OwnersResponse.Owner::getLogin)
                .toList();
    }

    @Test
    void theResponseToSelectHasTheRights() {
        share("INBOX", FRED, "lrs");
        var request = OpenRequest.newBuilder().setAccountId(fred).setName("INBOX").build();
        assertEquals("lrs", running.mailboxes().open(request).getRights());
    }

    @Test
    void newMailboxesNeedARightAbove() {
        share("INBOX", FRED, "lrk");
        create(fred, "INBOX/new");
        assertEquals(List.of("INBOX", "INBOX/new"), list(fred));
        assertEquals(MailError.PERMISSION_DENIED, refusal(() -> create(fred, "new")));
    }

    private void create(ByteString account, String name) {
        running.mailboxes()
                .create(
                        CreateRequest.newBuilder()
                                .setAccountId(account)
                                .setOpId(RunningService.newOp())
                                .setName(name)
                                .build());
    }

    /**
     * Methods are closed to other users until they check a right. The same requests succeed for the
     * owner, so they are not refused for another reason.
     */
    @Test
    void everyMethodRefusesUsersWithoutRights() {
        List<MethodDescriptor<Message, Message>> methods =
                running.service.services().stream()
                        .flatMap(service -> service.getMethods().stream())
                        .map(SharingTest::descriptor)
                        .filter(it -> MethodCallers.allow(ProcessRole.FRONTEND_IMAP, it))
                        .filter(it -> RequestAccount.isIn(type(it).getDescriptorForType()))
                        .filter(it -> it.getType().clientSendsOneMessage())
                        .filter(it -> !RETURN_WHAT_IS_VISIBLE.contains(it))
                        .toList();
        assertTrue(methods.size() > 20);
        for (var method : methods) {
            Status refusal = call(method, request(type(method), fred));
            assertNotEquals(Status.OK, refusal, method.getFullMethodName());
        }
        for (var method : methods) {
            boolean isIndependent =
                    !method.equals(MailboxesGrpc.getDeleteMethod())
                            && !method.equals(MessagesGrpc.getReadMethod());
            if (isIndependent) {
                Status result = call(method, request(type(method), running.account));
                assertEquals(Status.OK, result, method.getFullMethodName());
            }
        }
    }

    @SuppressWarnings("unchecked") // all requests and responses are protobuf messages
    private static MethodDescriptor<Message, Message> descriptor(
            ServerMethodDefinition<?, ?> method) {
        return (MethodDescriptor<Message, Message>) method.getMethodDescriptor();
    }

    private static Message type(MethodDescriptor<Message, Message> method) {
        var requests =
                (MethodDescriptor.PrototypeMarshaller<Message>) method.getRequestMarshaller();
        return Objects.requireNonNull(requests.getMessagePrototype());
    }

    /** A valid request for INBOX. */
    private Message request(Message empty, ByteString account) {
        Message.Builder message = empty.toBuilder();
        for (FieldDescriptor field : empty.getDescriptorForType().getFields()) {
            switch (field.getName()) {
                case "account_id" -> message.setField(field, account);
                case "op_id" -> message.setField(field, RunningService.newOp());
                case "mailbox_id" -> message.setField(field, inbox);
                case "uid_validity" ->
                        message.setField(field, running.open("INBOX").getStatus().getUidValidity());
                case "mailbox_ids" -> message.addRepeatedField(field, inbox);
                case "name" ->
                        message.setField(
                                field, empty instanceof CreateRequest ? "INBOX/created" : "INBOX");
                case "mailbox", "from", "target" -> message.setField(field, "INBOX");
                case "to" -> message.setField(field, "Renamed");
                case "identifier" -> message.setField(field, "anyone");
                case "email_ids" -> message.addRepeatedField(field, 1L);
                case "uids" -> message.setField(field, UidSetCodec.encode(ALL));
                case "owner" -> message.setField(field, "ada@example.org");
                case "rights" -> message.setField(field, "l");
                case "type" -> message.setField(field, "EMAIL");
                case "query" ->
                        message.setField(
                                field,
                                EmailCodec.encode(
                                        new EmailQuery(
                                                new EmailFilter.SmallerThan(1), List.of(), false),
                                        it -> it));
                case "since" -> {
                    if (field.getJavaType() == FieldDescriptor.JavaType.STRING) {
                        message.setField(field, emailState());
                    }
                }
                case "criteria" ->
                        message.setField(field, CriteriaCodec.encode(new SearchCriteria.All()));
                case "order" ->
                        message.addRepeatedField(
                                field, request(message.newBuilderForField(field).build(), account));
                case "change" ->
                        message.setField(
                                field,
                                field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                                        ? FlagCodec.encode(new FlagChange.Add(Flags.of(Flag.SEEN)))
                                        : field.getEnumType().findValueByNumber(1));
                default -> {
                    if (field.getJavaType() == FieldDescriptor.JavaType.ENUM
                            && !field.isRepeated()
                            && !field.getName().equals("use")) {
                        message.setField(field, field.getEnumType().findValueByNumber(1));
                    }
                }
            }
        }
        return message.build();
    }

    private Status call(MethodDescriptor<Message, Message> method, Message request) {
        try {
            ClientCalls.blockingServerStreamingCall(
                            running.mailboxes().getChannel(),
                            method,
                            CallOptions.DEFAULT.withDeadlineAfter(RunningService.PATIENCE),
                            request)
                    .forEachRemaining(_ -> {});
            return Status.OK;
        } catch (StatusRuntimeException failure) {
            return failure.getStatus();
        }
    }

    private String emailState() {
        return EmailsGrpc.newBlockingStub(running.mailboxes().getChannel())
                .state(EmailStateRequest.newBuilder().setAccountId(running.account).build())
                .getState();
    }
}
