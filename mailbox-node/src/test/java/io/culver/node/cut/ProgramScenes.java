package io.culver.node.cut;

import static io.culver.node.cut.Scene.Trait.EACH_TIME;
import static io.culver.node.cut.Scene.Trait.UNSEEN;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.culver.model.AnnotationName;
import io.culver.model.OpId;
import io.culver.model.email.PushSubscription;
import io.culver.model.email.SenderIdentity;
import io.culver.proto.IdCodec;
import io.culver.proto.JmapUserCodec;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.DeleteRequest;
import io.culver.proto.mailbox.v1.EditMailboxesRequest;
import io.culver.proto.mailbox.v1.EmailsGrpc;
import io.culver.proto.mailbox.v1.JmapUsersGrpc;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.RenameRequest;
import io.culver.proto.mailbox.v1.SetAclRequest;
import io.culver.proto.mailbox.v1.SetMetadataRequest;
import io.culver.proto.mailbox.v1.SetPushSubscriptionRequest;
import io.culver.proto.mailbox.v1.SetVacationRequest;
import io.culver.proto.mailbox.v1.SubmitEmailRequest;
import io.culver.proto.mailbox.v1.UploadBlobRequest;
import io.culver.proto.trust.GrantHeader;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * What mail programs and deliveries do in several writes. Front ends repeat a call with the same
 * operation id.
 */
final class ProgramScenes {

    private ProgramScenes() {}

    static List<Scene> all() {
        return List.of(
                new Scene("APPEND", (world, node) -> world.append(node, "INBOX", 200_000)),
                // One commit for both would make the delivery load the account.
                new Scene("fileinto :create", ProgramScenes::createAndSubscribe)
                        .with(Scene.Trait.MANY),
                new Scene("SETACL", ProgramScenes::share),
                new Scene(
                                "SETMETADATA of a shared account",
                                (world, node) ->
                                        annotate(world, node, AnnotationName.SHARED_ACCOUNT, "yes"))
                        .gradually(
                                "found by",
                                "Its caller got an error, and guests keep all their rights: only their namespace waits."),
                new Scene(
                                "login that upgrades a hash",
                                (world, node) -> world.logIn(node, World.BOB, "secret", ""))
                        .after(
                                "account password {account:$bob, hash:'{SHA}5en6G6MezRroT3XKqkdPOmY/BfQ='}")
                        .with(UNSEEN),
                new Scene("Mailbox/set", ProgramScenes::editMailbox),
                new Scene("VacationResponse/set", ProgramScenes::setVacation),
                new Scene("JMAP upload", ProgramScenes::upload)
                        .with(EACH_TIME, Scene.Trait.NO_STATUS)
                        .leaving(
                                "row file/.* after PT5M",
                                "Nobody can read an unfinished upload, and it expires."),
                new Scene("PushSubscription/set create", ProgramScenes::subscribe)
                        .with(EACH_TIME, Scene.Trait.NO_STATUS)
                        .gradually(
                                "row push-key",
                                "The installation's key is made at its first use anyway."),
                new Scene("PushSubscription/set update", ProgramScenes::renewSubscription)
                        .after(ProgramScenes::subscribe)
                        .with(Scene.Trait.NO_STATUS)
                        .gradually(
                                "ADA annotation .*push",
                                "The mark only makes commits look for subscriptions."),
                new Scene("EmailSubmission/set", ProgramScenes::submit)
                        .with(EACH_TIME)
                        .leaving(
                                "row sent-",
                                "An attempt counts for the limit of sending, as the manual says."));
    }

    private static Channel session(World world, CutNode node) {
        var headers = new Metadata();
        headers.put(
                GrantHeader.KEY, Objects.requireNonNull(world.sessions.get("password")).toArray());
        return ClientInterceptors.intercept(
                node.forFrontEnds(), MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static MailboxesGrpc.MailboxesBlockingStub mailboxes(World world, CutNode node) {
        return MailboxesGrpc.newBlockingStub(session(world, node));
    }

    /** Sets the account, and an operation id that is the same for each request of a type. */
    private static <B extends Message.Builder> B ofAda(World world, B request) {
        var type = request.getDescriptorForType();
        request.setField(type.findFieldByName("account_id"), IdCodec.encode(world.ada));
        request.setField(
                type.findFieldByName("op_id"),
                IdCodec.encode(new OpId(new UUID(1, type.getName().hashCode()))));
        return request;
    }

    private static void createAndSubscribe(World world, CutNode node) {
        mailboxes(world, node)
                .create(
                        ofAda(world, CreateRequest.newBuilder())
                                .setName("Lists")
                                .setSubscribe(true)
                                .build());
    }

    private static void share(World world, CutNode node) {
        var request =
                ofAda(world, SetAclRequest.newBuilder())
                        .setOwner(World.ADA.value())
                        .setName("INBOX")
                        .setIdentifier("anyone")
                        .setChange(SetAclRequest.Change.REPLACE)
                        .setRights("lr");
        mailboxes(world, node).setAcl(request.build());
    }

    private static void annotate(World world, CutNode node, AnnotationName name, String value) {
        var request = ofAda(world, SetMetadataRequest.newBuilder());
        request.addAnnotationsBuilder()
                .setName(name.value())
                .setValue(ByteString.copyFromUtf8(value));
        mailboxes(world, node).setMetadata(request.build());
    }

    static void setSignature(World world, CutNode node) {
        annotate(
                world,
                node,
                SenderIdentity.annotationOf(SenderIdentity.idOf(World.ADA.value())),
                "{\"email\":\"ada@a.example\",\"textSignature\":\"Ada\"}");
    }

    static void renameAndDelete(World world, CutNode node) {
        var mailboxes = mailboxes(world, node);
        mailboxes.rename(
                ofAda(world, RenameRequest.newBuilder()).setFrom("Sent").setTo("Out").build());
        mailboxes.delete(ofAda(world, DeleteRequest.newBuilder()).setName("Team/Salaries").build());
    }

    private static void editMailbox(World world, CutNode node) {
        var request = ofAda(world, EditMailboxesRequest.newBuilder());
        request.addEditsBuilder()
                .setKind("CREATE")
                .setName("Lists")
                .setSortOrder(3)
                .setIsSubscribed(true);
        EmailsGrpc.newBlockingStub(session(world, node)).editMailboxes(request.build());
    }

    private static void setVacation(World world, CutNode node) {
        var request = ofAda(world, SetVacationRequest.newBuilder());
        request.getNoteBuilder().setIsOn(true).setText("Away").setHtml("<p>Away</p>");
        JmapUsersGrpc.newBlockingStub(session(world, node)).setVacation(request.build());
    }

    private static void submit(World world, CutNode node) {
        var request =
                ofAda(world, SubmitEmailRequest.newBuilder())
                        .setEmailId(1)
                        .setIdentity(World.ADA.value());
        assertFalse(
                JmapUsersGrpc.newBlockingStub(session(world, node))
                        .submit(request.build())
                        .hasRefusal());
    }

    private static void upload(World world, CutNode node) {
        var request =
                ofAda(world, UploadBlobRequest.newBuilder())
                        .setOctets(ByteString.copyFrom(new byte[200_000]));
        var _ =
                ClientCalls.blockingUnaryCall(
                        session(world, node),
                        JmapUsersGrpc.getUploadMethod(),
                        CallOptions.DEFAULT,
                        request.build());
    }

    private static void subscribe(World world, CutNode node) {
        world.values.put("subscription", setSubscription(world, node, "", "Email"));
    }

    private static void renewSubscription(World world, CutNode node) {
        var _ = setSubscription(world, node, world.value("subscription"), "Mailbox");
    }

    /** Returns its id. */
    private static String setSubscription(World world, CutNode node, String id, String type) {
        var terms =
                new PushSubscription(
                        id,
                        "phone",
                        "",
                        world.clock.instant().plus(Duration.ofDays(2)),
                        List.of(type));
        var request =
                SetPushSubscriptionRequest.newBuilder()
                        .setAccountId(IdCodec.encode(world.ada))
                        .setTerms(JmapUserCodec.encode(terms))
                        .setUrl("https://127.0.0.1:9/");
        var response =
                JmapUsersGrpc.newBlockingStub(session(world, node))
                        .setSubscription(request.build());
        assertFalse(response.hasRefusal(), response::toString);
        return response.getTerms().getId();
    }
}
