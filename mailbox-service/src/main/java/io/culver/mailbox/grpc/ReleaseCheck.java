package io.culver.mailbox.grpc;

import io.culver.mailbox.peer.Peers;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses the gRPC methods whose changes a node of an earlier release would misread or ignore.
 * Operations declare their release themselves.
 */
public final class ReleaseCheck implements ServerInterceptor {
    private static final Logger log = LoggerFactory.getLogger(ReleaseCheck.class);

    private final Peers peers;
    private final boolean isForOperators;

    private ReleaseCheck(Peers peers, boolean isForOperators) {
        this.peers = peers;
        this.isForOperators = isForOperators;
    }

    /** Its refusals name the earlier node. */
    public static ReleaseCheck forOperators(Peers peers) {
        return new ReleaseCheck(peers, true);
    }

    /** Users read its refusals, so only the log names the earlier node. */
    public static ReleaseCheck forFrontEnds(Peers peers) {
        return new ReleaseCheck(peers, false);
    }

    private static Release neededBy(String method) {
        return switch (method.substring(method.lastIndexOf('.') + 1)) {
            case "Mailboxes/SetAcl",
                    "Mailboxes/SetMetadata",
                    "Emails/EditMailboxes",
                    "JmapUsers/SetVacation",
                    "Administration/DisableAccount",
                    "Administration/RenameAccount",
                    "Administration/RenewUidValidity",
                    "Administration/SetRetention",
                    "LoginAdministration/AddAppPassword",
                    "LoginAdministration/SetSecondFactor",
                    "LoginAdministration/SetActsForOthers",
                    "AccountMoves/HoldAccount",
                    "AccountMoves/WriteAccount" ->
                    Release.V0_2;
            case "Following/Follow", "LoginAdministration/AddRestrictedAppPassword" -> Release.V0_3;
            case "JmapUsers/Upload", "JmapUsers/SetSubscription" -> Release.V0_4;
            default -> Release.V0_1;
        };
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        if (isForOperators) {
            peers.require(neededBy(method), "This command");
        } else {
            Optional<Peers.Node> earlier = peers.before(neededBy(method));
            if (earlier.isPresent()) {
                log.atWarn()
                        .addKeyValue("method", method)
                        .addKeyValue("node", earlier.get().name())
                        .log("Change refused until an earlier mailbox node is upgraded");
                throw new MailException(
                        MailError.CANNOT, "Not possible until the server's upgrade has ended");
            }
        }
        return next.startCall(call, headers);
    }
}
