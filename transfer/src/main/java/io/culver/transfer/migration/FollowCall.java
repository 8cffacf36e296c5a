package io.culver.transfer.migration;

import com.google.protobuf.ByteString;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.proto.FlagCodec;
import io.culver.proto.InternalDateCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.FollowRequest;
import io.culver.proto.mailbox.v1.FollowResponse;
import io.culver.proto.mailbox.v1.FollowingGrpc;
import io.grpc.Channel;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The call to the mailbox service for one run. Failures are {@link MailException}s. */
final class FollowCall implements AutoCloseable {
    /** How many octets of messages one request carries. */
    private static final int PIECE = 256 * 1024;

    private static final int LISTED_AT_ONCE = 2_000;

    private final BlockingClientCall<FollowRequest, FollowResponse> call;
    private final FollowRequest.Contents.Builder contents = FollowRequest.Contents.newBuilder();
    private int octets;
    private boolean hasEnded;

    FollowCall(Channel channel) {
        call = FollowingGrpc.newBlockingV2Stub(channel).withOnReadyThreshold(4 * PIECE).follow();
    }

    FollowResponse begin(LoginName login, FollowRequest.Beginning beginning) {
        write(FollowRequest.newBuilder().setLogin(login.value()).setBeginning(beginning));
        return read();
    }

    /** Begins a folder, and returns the messages whose contents are wanted. */
    UidSet list(int folder, List<RemoteMessage> messages) {
        var listing = FollowRequest.Listing.newBuilder().setFolder(folder);
        for (RemoteMessage it : messages) {
            if (listing.getMessagesCount() == LISTED_AT_ONCE) {
                write(FollowRequest.newBuilder().setListing(listing));
                listing.clearMessages();
            }
            var listed =
                    listing.addMessagesBuilder()
                            .setUid(NumberCodec.encode(it.uid()))
                            .setSize(it.size())
                            .setFlags(FlagCodec.encode(it.flags()))
                            .setModSeq(it.numbers().modSeq());
            it.date().map(InternalDateCodec::encode).ifPresent(listed::setInternalDate);
            it.numbers().saved().map(InternalDateCodec::encode).ifPresent(listed::setSaveDate);
        }
        write(FollowRequest.newBuilder().setListing(listing.setLast(true)));
        return UidSetCodec.decode(read().getWanted());
    }

    void send(Uid uid, Octets content) {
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

    void endFolder(boolean isDiscarded, boolean isIncomplete) {
        flush();
        write(
                FollowRequest.newBuilder()
                        .setFolderEnd(
                                FollowRequest.FolderEnd.newBuilder()
                                        .setDiscard(isDiscarded)
                                        .setIncomplete(isIncomplete)));
    }

    FollowResponse.Result end(FollowRequest.End end) {
        write(FollowRequest.newBuilder().setEnd(end));
        call.halfClose();
        FollowResponse.Result result = read().getResult();
        hasEnded = true;
        return result;
    }

    private void write(FollowRequest.Builder request) {
        try {
            if (!call.write(request.build())) {
                var _ = read(); // the service has refused, and this throws the reason
            }
        } catch (StatusException e) {
            throw ServiceCalls.changeFailed(e);
        } catch (InterruptedException _) {
            throw ServiceCalls.interrupted(call);
        }
    }

    private FollowResponse read() {
        try {
            FollowResponse response = call.read(ServiceCalls.SILENCE.toSeconds(), TimeUnit.SECONDS);
            if (response != null) {
                return response;
            }
        } catch (StatusException e) {
            throw ServiceCalls.changeFailed(e);
        } catch (InterruptedException _) {
            throw ServiceCalls.interrupted(call);
        } catch (TimeoutException _) {
            // as if it had ended the call
        }
        throw new MailException(MailError.OUTCOME_UNKNOWN, "the service does not respond");
    }

    @Override
    public void close() {
        if (!hasEnded) {
            call.cancel("the run has failed", null);
        }
    }
}
