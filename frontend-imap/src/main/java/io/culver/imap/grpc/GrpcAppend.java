package io.culver.imap.grpc;

import io.culver.imap.limits.ClientPace;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.store.AppendSession;
import io.culver.model.AccountId;
import io.culver.model.AppendResult;
import io.culver.model.DataSize;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.proto.ResultCodec;
import io.culver.proto.client.AppendCall;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.SinceResponse;
import io.culver.runtime.memory.TransferMemory;
import java.util.Optional;
import java.util.function.Consumer;

/** An upload of messages to the mailbox service. */
final class GrpcAppend implements AppendSession {
    private final AccountId account;
    private final AppendCall call;
    private final Consumer<SinceResponse> onChanges;
    private Optional<TransferMemory.Lease> lease = Optional.empty();

    /**
     * @param onChanges receives the changes in the response; without a delta if it has none
     */
    GrpcAppend(AccountId account, AppendCall call, Consumer<SinceResponse> onChanges) {
        this.account = account;
        this.call = call;
        this.onChanges = onChanges;
    }

    @Override
    public AccountId account() {
        return account;
    }

    @Override
    public void begin(Flags flags, Optional<InternalDate> date, DataSize size) {
        if (lease.isEmpty() && size.octets() > FrontendLimits.OUTPUT_WINDOW) {
            lease =
                    TransferMemory.OF_THIS_PROCESS.take(
                            Math.min(2 * size.octets(), FrontendLimits.UPLOAD),
                            ClientPace.current()::disconnect);
            if (lease.isEmpty()) {
                throw TransferMemory.refusal();
            }
        }
        call.begin(flags, date, size);
    }

    @Override
    public void write(byte[] octets) {
        lease.ifPresent(it -> it.count(octets.length));
        call.write(octets);
    }

    @Override
    public AppendResult commit() {
        lease.ifPresent(TransferMemory.Lease::close); // nobody may end a commit
        AppendResponse response = call.commitUnlessFiltered();
        onChanges.accept(response.getChanges());
        return ResultCodec.decode(response);
    }

    @Override
    public void close() {
        lease.ifPresent(TransferMemory.Lease::close);
        call.close();
    }
}
