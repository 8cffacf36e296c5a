package io.culver.imap.grpc;

import com.google.protobuf.ByteString;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.IdCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.MailboxesGrpc.MailboxesBlockingStub;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.function.Supplier;

/**
 * What one session needs to call the mailbox service for one account.
 *
 * @param id the account, as requests name it
 * @param channel routes each call to the account's node, with the grant of the login
 */
record AccountCalls(AccountView view, ByteString id, Channel channel, Calls calls) {
    AccountCalls(AccountView view, Channel channel, Calls calls) {
        this(view, IdCodec.encode(view.use()), channel, calls);
    }

    MailboxesBlockingStub mailboxes() {
        return Calls.within(CallLimits.CALL, MailboxesGrpc.newBlockingStub(channel));
    }

    /**
     * Makes a call that nodes of version 0.1 lack. Fails with UNAVAILABLE until they are upgraded.
     */
    static <T> T atUpgradedNode(Supplier<T> call) {
        return atUpgradedNode(
                call,
                () -> {
                    throw olderNode(MailError.UNAVAILABLE);
                });
    }

    /** Makes a call that nodes of version 0.1 lack; at such a node, returns {@code otherwise}. */
    static <T> T atUpgradedNode(Supplier<T> call, Supplier<T> otherwise) {
        try {
            return call.get();
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return otherwise.get();
            }
            throw failure;
        }
    }

    static MailException olderNode(MailError error) {
        return new MailException(error, "an older node has the account");
    }
}
