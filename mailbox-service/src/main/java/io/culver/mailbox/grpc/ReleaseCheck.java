package io.culver.mailbox.grpc;

import io.culver.mailbox.peer.Peers;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses the gRPC methods whose changes a node that is {@linkplain Peers#tooOld too old} would
 * misread or ignore.
 */
public final class ReleaseCheck implements ServerInterceptor {
    private static final Logger log = LoggerFactory.getLogger(ReleaseCheck.class);

    /** Mail is still read, delivered and filed beside such a node. */
    private static final Set<String> FOR_USERS =
            Set.of(
                    "Mailboxes/SetAcl",
                    "Mailboxes/SetMetadata",
                    "Emails/EditMailboxes",
                    "JmapUsers/SetVacation",
                    "JmapUsers/Upload",
                    "JmapUsers/SetSubscription");

    private static final Pattern READS =
            Pattern.compile("\\w+/(List|Show|Find|Read|Check|BackUp)\\w*");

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

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        peers.tooOld()
                .ifPresent(node -> check(call.getMethodDescriptor().getFullMethodName(), node));
        return next.startCall(call, headers);
    }

    private void check(String method, String oldNode) {
        String name = method.substring(method.lastIndexOf('.') + 1);
        if (isForOperators && !READS.matcher(name).matches()) {
            peers.requireNoneTooOld("This command");
        } else if (FOR_USERS.contains(name)) {
            log.atWarn()
                    .addKeyValue("method", method)
                    .addKeyValue("node", oldNode)
                    .log("Change refused until an earlier mailbox node is upgraded");
            throw new MailException(
                    MailError.CANNOT, "Not possible until the server's upgrade has ended");
        }
    }
}
