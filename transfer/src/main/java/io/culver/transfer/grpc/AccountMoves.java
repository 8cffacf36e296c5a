package io.culver.transfer.grpc;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.Responses;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AccountMovesGrpc;
import io.culver.proto.mailbox.v1.AccountParts;
import io.culver.proto.mailbox.v1.HoldAccountRequest;
import io.culver.proto.mailbox.v1.ReadAccountRequest;
import io.culver.proto.mailbox.v1.ReleaseAccountRequest;
import io.culver.proto.mailbox.v1.WriteAccountResponse;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The calls of {@code account move}, {@code pack} and {@code unpack}, which copy whole accounts.
 */
public final class AccountMoves {
    /** A part of an account can have 16 MiB, and its frame some more. */
    private static final int MESSAGE_OCTETS_MAX = 32 << 20;

    private final ServiceConnection client;

    public AccountMoves(ServiceConnection client) {
        this.client = client;
    }

    /**
     * Writes an account, which can be in use meanwhile, as a {@link PackedAccount}.
     *
     * @param progress gets the number of messages so far
     */
    public void pack(LoginName login, OutputStream to, LongConsumer progress) throws IOException {
        PackedAccount.write(
                to,
                progress,
                out -> {
                    var _ = read(ReadAccountRequest.newBuilder().setWhole(true), login, out);
                });
    }

    /**
     * Adds the account of a {@link PackedAccount}, whole or not at all.
     *
     * @param file its name, for errors
     */
    public void unpack(InputStream from, String file, LongConsumer progress) throws IOException {
        try (Arrival arrival = write()) {
            PackedAccount.read(
                    from, file, Long.MAX_VALUE, new MessageCount(progress).andThen(arrival::write));
            arrival.finish();
        }
    }

    /**
     * Moves an account to another service. The source stays in use while the messages are copied,
     * and is then held: it refuses changes. If the move fails, the source is released, unless the
     * target may have the account. Can be repeated after every failure.
     *
     * @param progress gets the number of messages so far
     */
    public void moveTo(ServiceConnection target, LoginName login, LongConsumer progress) {
        if (isAt(target, login)) {
            return;
        }
        try (Arrival arrival = new AccountMoves(target).write()) {
            var rest = ReadAccountRequest.newBuilder();
            Consumer<AccountParts> both =
                    new MessageCount(progress)
                            .andThen(arrival::write)
                            .andThen(parts ->
                                    parts.getObjectsList()
                                            .forEach(it -> rest.addKnownObjects(it.getObjectId())));
            rest.setSince(read(rest, login, both));
            rest.setSince(read(rest, login, both)); // what came meanwhile, which may be hours
            boolean wasHeld = hold(login);
            var hasEnd = new AtomicBoolean();
            try {
                var _ =
                        read(
                                rest.setWhole(true),
                                login,
                                parts -> {
                                    hasEnd.compareAndSet(false, parts.hasEnd());
                                    both.accept(parts);
                                });
                arrival.finish();
            } catch (MailException failure) {
                // An earlier attempt that held the account may have succeeded.
                boolean isRefused =
                        failure.error() != MailError.OUTCOME_UNKNOWN
                                && !Thread.currentThread().isInterrupted();
                if (!wasHeld && (isRefused || !hasEnd.get())) {
                    releaseEvenIfInterrupted(login);
                }
                throw failure;
            }
        }
    }

    private void releaseEvenIfInterrupted(LoginName login) {
        boolean wasInterrupted = Thread.interrupted();
        try {
            release(login);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Whether an earlier attempt has moved the account.
     *
     * @throws MailException ALREADY_EXISTS if it is at both services, and in use here
     */
    private boolean isAt(ServiceConnection target, LoginName login) {
        AccountId account = client.findAccount(login);
        try {
            if (!target.findAccount(login).equals(account)) {
                return false; // another account has the name: the service refuses this one
            }
        } catch (MailException failure) {
            if (failure.error() != MailError.NO_SUCH_ACCOUNT) {
                throw failure;
            }
            return false;
        }
        if (!hold(login)) {
            release(login);
            throw new MailException(
                    MailError.ALREADY_EXISTS,
                    "the account is at the other service, too, but was in use here since");
        }
        return true;
    }

    /** Makes an account refuse changes. Returns whether it did so before. */
    private boolean hold(LoginName login) {
        var request = HoldAccountRequest.newBuilder().setLogin(login.value()).build();
        return ServiceCalls.change(() -> calls().holdAccount(request)).getWasHeld();
    }

    /** Makes an account accept changes again after it was moved, or a move was interrupted. */
    public void release(LoginName login) {
        var request = ReleaseAccountRequest.newBuilder().setLogin(login.value()).build();
        var _ = ServiceCalls.change(() -> calls().releaseAccount(request));
    }

    private AccountMovesGrpc.AccountMovesBlockingStub calls() {
        return AccountMovesGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(ServiceCalls.DEADLINE);
    }

    private AccountMovesGrpc.AccountMovesBlockingV2Stub streams() {
        return AccountMovesGrpc.newBlockingV2Stub(client.channel())
                .withMaxInboundMessageSize(MESSAGE_OCTETS_MAX);
    }

    /** Returns the last change whose messages were read. */
    private long read(
            ReadAccountRequest.Builder request, LoginName login, Consumer<AccountParts> out) {
        var until = new long[1];
        Responses.takeAll(
                streams().readAccount(request.setLogin(login.value()).build()),
                ServiceCalls.SILENCE,
                parts -> {
                    until[0] = parts.getReadUntil();
                    if (until[0] == 0) {
                        out.accept(parts);
                    }
                });
        return until[0];
    }

    /** Begins to write an account. */
    private Arrival write() {
        return new Arrival(streams().writeAccount());
    }

    /** An account that is being written. It exists only after {@link #finish}. */
    private static final class Arrival implements AutoCloseable {
        private final BlockingClientCall<AccountParts, WriteAccountResponse> call;
        private boolean isOver;

        private Arrival(BlockingClientCall<AccountParts, WriteAccountResponse> call) {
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

        /** Waits until users can log in. After OUTCOME_UNKNOWN, they may be able to. */
        void finish() {
            call.halfClose();
            try {
                if (read() == null) {
                    throw new MailException(
                            MailError.OUTCOME_UNKNOWN,
                            "the service ended the call without a response");
                }
            } catch (StatusException e) {
                throw ServiceCalls.changeFailed(e);
            } catch (InterruptedException e) {
                throw ServiceCalls.interrupted(call);
            }
        }

        private @Nullable WriteAccountResponse read() throws StatusException, InterruptedException {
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
}
