package io.culver.lmtp.grpc;

import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.Undelivered;
import io.culver.proto.IdCodec;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.FiltersGrpc;
import io.culver.proto.mailbox.v1.NoteUndeliveredRequest;
import io.culver.proto.routing.Nodes;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells an account's node of mail that was not stored. It tries once and briefly, as the MTA waits
 * for its reply.
 */
final class UndeliveredCalls {
    private static final Logger log = LoggerFactory.getLogger(UndeliveredCalls.class);
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private UndeliveredCalls() {}

    static void note(Nodes nodes, AccountId account, Undelivered mail) {
        try {
            Calls.within(PATIENCE, FiltersGrpc.newBlockingStub(nodes.of(account)))
                    .noteUndelivered(
                            NoteUndeliveredRequest.newBuilder()
                                    .setAccountId(IdCodec.encode(account))
                                    .setReason(mail.reason().name())
                                    .setFrom(mail.from())
                                    .setSubject(mail.subject())
                                    .setMessageId(mail.messageId())
                                    .build());
        } catch (StatusRuntimeException | MailException failure) {
            log.atDebug()
                    .setCause(failure)
                    .log("Undelivered message is missing from the account's history");
        }
    }
}
