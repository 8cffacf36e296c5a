package io.culver.transfer.grpc;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.culver.model.AnnotationName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.MailboxStatus;
import io.culver.model.Octets;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.Uidls;
import io.culver.proto.AnnotationCodec;
import io.culver.proto.FlagCodec;
import io.culver.proto.InternalDateCodec;
import io.culver.proto.MailboxCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.QuotaCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.UidlsCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.FollowRequest;
import io.culver.proto.mailbox.v1.FollowResponse;
import io.culver.proto.mailbox.v1.FollowingGrpc;
import io.culver.proto.mailbox.v1.OpenAccountRequest;
import io.grpc.Channel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The call to the mailbox service for one run. Failures are {@link MailException}s. */
public final class FollowCall implements AutoCloseable {
    /** How many octets of messages one request carries. */
    private static final int PIECE = 256 * 1024;

    private static final int LISTED_AT_ONCE = 2_000;

    private final UploadCall<FollowRequest, FollowResponse> call;
    private final FollowRequest.Contents.Builder contents = FollowRequest.Contents.newBuilder();
    private int octets;

    /**
     * What the service needs.
     *
     * @param folders the positions of those that must be listed
     */
    public record Begun(List<Integer> folders, Uidls uidls) {}

    /**
     * The outcome of a run.
     *
     * @param opened the mailboxes, if the account is open now
     */
    public record Result(
            long added,
            long octets,
            long known,
            long changed,
            long removed,
            List<String> problems,
            Map<MailboxName, MailboxStatus> opened) {
        public static final Result NOTHING = new Result(0, 0, 0, 0, 0, List.of(), Map.of());
    }

    public FollowCall(Channel channel) {
        var stub = FollowingGrpc.newBlockingV2Stub(channel).withOnReadyThreshold(4 * PIECE);
        call = new UploadCall<>(stub.follow());
    }

    /** Opens an account as it is, and returns its mailboxes. */
    public static Map<MailboxName, MailboxStatus> open(Channel channel, LoginName login) {
        var request = OpenAccountRequest.newBuilder().setLogin(login.value()).build();
        return decode(
                ServiceCalls.change(() ->
                                FollowingGrpc.newBlockingStub(channel)
                                        .withDeadlineAfter(ServiceCalls.UPLOAD)
                                        .openAccount(request))
                        .getOpenedList());
    }

    private static Map<MailboxName, MailboxStatus> decode(List<FollowResponse.Opened> opened) {
        Map<MailboxName, MailboxStatus> mailboxes = new TreeMap<>();
        opened.forEach(it ->
                mailboxes.put(new MailboxName(it.getName()), MailboxCodec.decode(it.getStatus())));
        return mailboxes;
    }

    /**
     * Begins the run.
     *
     * @param scripts the annotations with all scripts; absent if those here stay
     * @param opens whether it only compares, and opens the account if it is equal
     */
    @CanIgnoreReturnValue
    public Begun begin(
            LoginName login,
            FollowedAccount account,
            Optional<Map<AnnotationName, Optional<Octets>>> scripts,
            boolean opens) {
        var beginning =
                FollowRequest.Beginning.newBuilder()
                        .setOpens(opens)
                        .setHasScripts(scripts.isPresent())
                        .addAllQuota(QuotaCodec.encode(account.quota()))
                        .addAllAnnotations(AnnotationCodec.encodeChanges(account.annotations()))
                        .addAllAnnotations(AnnotationCodec.encodeChanges(scripts.orElse(Map.of())));
        account.folders().forEach(it -> beginning.addFolders(encode(it)));
        account.subscriptions().forEach(it -> beginning.addSubscriptions(it.value()));
        write(FollowRequest.newBuilder().setLogin(login.value()).setBeginning(beginning));
        FollowResponse response = call.read(ServiceCalls.SILENCE);
        return new Begun(response.getFoldersList(), UidlsCodec.decode(response.getUidls()));
    }

    private static FollowRequest.Folder.Builder encode(FollowedAccount.Folder it) {
        var folder =
                FollowRequest.Folder.newBuilder()
                        .setName(it.name().value())
                        .setUidValidity((int) it.validity().value())
                        .setUidNext((int) it.next())
                        .setHighestModSeq(it.highest())
                        .setMessages(it.messages())
                        .setUse(MailboxCodec.encode(it.use()));
        it.rights()
                .forEach((who, rights) ->
                        folder.addRightsBuilder().setIdentifier(who).setRights(rights.toString()));
        return folder;
    }

    /** Begins a folder, and returns the messages whose contents are wanted. */
    public UidSet list(int folder, List<FollowedAccount.Listed> messages) {
        var listing = FollowRequest.Listing.newBuilder().setFolder(folder);
        for (FollowedAccount.Listed it : messages) {
            if (listing.getMessagesCount() == LISTED_AT_ONCE) {
                write(FollowRequest.newBuilder().setListing(listing));
                listing.clearMessages();
            }
            var listed =
                    listing.addMessagesBuilder()
                            .setUid(NumberCodec.encode(it.uid()))
                            .setSize(it.size())
                            .setFlags(FlagCodec.encode(it.flags()))
                            .setModSeq(it.modSeq());
            it.date().map(InternalDateCodec::encode).ifPresent(listed::setInternalDate);
            it.saved().map(InternalDateCodec::encode).ifPresent(listed::setSaveDate);
        }
        write(FollowRequest.newBuilder().setListing(listing.setLast(true)));
        return UidSetCodec.decode(call.read(ServiceCalls.SILENCE).getWanted());
    }

    public void send(Uid uid, Octets content) {
        ByteString all = OctetsCodec.encode(content);
        for (int at = 0; at < all.size(); at += PIECE) {
            ByteString piece = all.substring(at, Math.min(at + PIECE, all.size()));
            if (octets + piece.size() > PIECE) {
                flush();
            }
            var builder = FollowRequest.Piece.newBuilder().setOctets(piece);
            contents.addPieces(
                    at > 0 ? builder : builder.setUid(NumberCodec.encode(uid)).setSize(all.size()));
            octets += piece.size();
        }
    }

    private void flush() {
        if (octets > 0) {
            write(FollowRequest.newBuilder().setContents(contents));
            contents.clear();
            octets = 0;
        }
    }

    public void endFolder(boolean isDiscarded, boolean isIncomplete) {
        flush();
        write(
                FollowRequest.newBuilder()
                        .setFolderEnd(
                                FollowRequest.FolderEnd.newBuilder()
                                        .setDiscard(isDiscarded)
                                        .setIncomplete(isIncomplete)));
    }

    /**
     * Ends the run.
     *
     * @param isInterrupted whether the caller has not seen all folders; then none is removed
     * @param uidls absent if they stay
     */
    public Result end(boolean isIncomplete, boolean isInterrupted, Optional<Uidls> uidls) {
        var end =
                FollowRequest.End.newBuilder()
                        .setIncomplete(isIncomplete)
                        .setInterrupted(isInterrupted);
        uidls.map(UidlsCodec::encode).ifPresent(end::setUidls);
        write(FollowRequest.newBuilder().setEnd(end));
        FollowResponse.Result result = call.finish(ServiceCalls.SILENCE).getResult();
        return new Result(
                result.getAdded(),
                result.getOctets(),
                result.getKnown(),
                result.getChanged(),
                result.getRemoved(),
                result.getProblemsList(),
                decode(result.getOpenedList()));
    }

    private void write(FollowRequest.Builder request) {
        call.write(request.build());
    }

    @Override
    public void close() {
        call.close();
    }
}
