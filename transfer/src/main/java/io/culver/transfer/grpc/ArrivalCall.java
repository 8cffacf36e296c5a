package io.culver.transfer.grpc;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AccountParts;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import org.jspecify.annotations.Nullable;

/** A call that sends the parts of an account to a service, and has one response. */
final class ArrivalCall<R> implements AutoCloseable {
    private final BlockingClientCall<AccountParts, R> call;
    private boolean isOver;

    ArrivalCall(BlockingClientCall<AccountParts, R> call) {
        this.call = call;
    }

    /** Writes the next parts. Waits while the service is busy with earlier ones. */
    void write(AccountParts parts) {
        try {
            if (!call.write(parts)) {
                var _ = read(); // throws the reason
            }
        } catch (StatusException e) {
            throw ServiceCalls.changeFailed(e);
        } catch (InterruptedException e) {
            throw ServiceCalls.interrupted(call);
        }
    }

    /** Waits for the response. After OUTCOME_UNKNOWN, the account may have arrived. */
    R finish() {
        call.halfClose();
        try {
            R response = read();
            if (response == null) {
                throw new MailException(
                        MailError.OUTCOME_UNKNOWN, "the service ended the call without a response");
            }
            return response;
        } catch (StatusException e) {
            throw ServiceCalls.changeFailed(e);
        } catch (InterruptedException e) {
            throw ServiceCalls.interrupted(call);
        }
    }

    private @Nullable R read() throws StatusException, InterruptedException {
        isOver = true;
        return call.read();
    }

    /** Gives up an account that is incomplete. */
    @Override
    public void close() {
        if (!isOver) {
            call.cancel("the account is incomplete", Status.CANCELLED.asException());
        }
    }
}
