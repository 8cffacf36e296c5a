package io.culver.imap.grpc;

import com.google.protobuf.ByteString;
import io.culver.proto.IdCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.MailboxesGrpc.MailboxesBlockingStub;
import io.grpc.Channel;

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
}
