package io.culver.transfer.grpc;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.proto.IdCodec;
import io.culver.proto.Responses;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AccountBeginning;
import io.culver.proto.mailbox.v1.AccountMovesGrpc;
import io.culver.proto.mailbox.v1.AccountParts;
import io.culver.proto.mailbox.v1.CheckAccountResponse;
import io.culver.proto.mailbox.v1.HoldAccountRequest;
import io.culver.proto.mailbox.v1.ReadAccountRequest;
import io.culver.proto.mailbox.v1.ReleaseAccountRequest;
import io.culver.proto.mailbox.v1.ReleaseAccountResponse;
import io.culver.proto.mailbox.v1.WriteAccountResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;

/**
 * The calls of {@code account move}, {@code pack} and {@code unpack}, which copy whole accounts.
 */
public final class AccountMoves {
    /** A part of an account can have 16 MiB, and its frame some more. */
    private static final int MESSAGE_OCTETS_MAX = 32 << 20;

    private final ServiceConnection client;

    /**
     * What the operator allows an account that arrives.
     *
     * @param replaces whether a deleted account with its id is given up, even if that loses changes
     * @param keepsRights whether it keeps acts-for-others, and its shares with groups and everybody
     * @param isByOperator false for an administrator, who moves no legal holds
     */
    public record Terms(boolean replaces, boolean keepsRights, boolean isByOperator) {
        public static final String REPLACE =
                "If the destination has a deleted copy of this account, erases that copy, even if it has later mail. An erased account is in use again at once.";
        public static final String KEEP_RIGHTS =
                "Keeps acts-for-others, and shares with groups and anyone. They then hold for the users of the new place.";

        public Terms(boolean replaces, boolean keepsRights) {
            this(replaces, keepsRights, true);
        }
    }

    /**
     * What an unpack does about the changes that the account's deleted copy has had since the pack.
     */
    public enum Later {
        /** Repeats its revocations, and locks credentials that differ. */
        LOCK,
        /** The same, but takes its credentials. */
        TAKE_CREDENTIALS,
        IGNORE;

        public static final String TAKE_HELP =
                "Takes the later passwords and second factor of the account's deleted copy, which may be an intruder's. Otherwise those that differ are locked.";
        public static final String IGNORE_HELP =
                "Ignores that the account was erased here, and what was revoked in its deleted copy.";

        public static Later of(boolean takeCredentials, boolean asPacked) {
            if (takeCredentials && asPacked) {
                throw new MailException(
                        MailError.INVALID, "Give either --take-credentials or --as-packed");
            }
            return takeCredentials ? TAKE_CREDENTIALS : asPacked ? IGNORE : LOCK;
        }
    }

    /** What an unpack has dropped, and what it has taken over from the deleted copy, in words. */
    public record Unpacked(List<String> dropped, List<String> takenOver) {}

    /** A file that can be read more than once. */
    public interface Opener {
        InputStream open() throws IOException;
    }

    /**
     * How an account may arrive.
     *
     * @param mark the number of the release whose formats the service takes
     */
    private record Agreement(AccountBeginning beginning, int mark) {}

    /** Passes on the parts of an account. */
    private interface Parts<E extends Exception> {
        void sendTo(Consumer<AccountParts> out) throws E;
    }

    public AccountMoves(ServiceConnection client) {
        this.client = client;
    }

    /**
     * Writes an account, which can be in use meanwhile, as a {@link PackedAccount}.
     *
     * @param at the time of the wanted state, if that is not the present one
     * @param progress gets the number of messages so far
     * @param check also gets each part
     */
    public void pack(
            LoginName login,
            Optional<Instant> at,
            OutputStream to,
            LongConsumer progress,
            Consumer<AccountParts> check)
            throws IOException {
        if (at.isEmpty()) {
            write(ReadAccountRequest.newBuilder().setWhole(true), login, to, progress, check);
            return;
        }
        PackedAccount.write(
                to,
                progress,
                out ->
                        Responses.takeAll(
                                streams().readPast(PastMail.request(login, at.get())),
                                ServiceCalls.SILENCE,
                                check.andThen(out)));
    }

    /** As {@link #pack}, but the file has the same parts with or without a legal hold. */
    public void packWithinRetention(
            LoginName login, OutputStream to, LongConsumer progress, Consumer<AccountParts> check)
            throws IOException {
        write(ReadAccountRequest.newBuilder().setWithinRetention(true), login, to, progress, check);
    }

    private void write(
            ReadAccountRequest.Builder request,
            LoginName login,
            OutputStream to,
            LongConsumer progress,
            Consumer<AccountParts> check)
            throws IOException {
        request.setTakesMark(Release.latest().number());
        PackedAccount.write(
                to,
                progress,
                out -> {
                    read(request, login, check.andThen(out));
                });
    }

    /**
     * Adds the account of a {@link PackedAccount}, whole or not at all. It begins a new life.
     *
     * @param file its name, for errors
     * @param later the choice about the account's deleted copy
     */
    public Unpacked unpack(
            Opener from, String file, Terms terms, Later later, LongConsumer progress)
            throws IOException {
        Parts<IOException> whole =
                out -> {
                    try (InputStream in = from.open()) {
                        PackedAccount.read(in, file, Long.MAX_VALUE, out);
                    }
                };
        AccountBeginning.Builder beginning;
        try (InputStream in = from.open()) {
            beginning = PackedAccount.beginning(in, file).toBuilder().setMayBeOutdated(true);
        }
        beginning
                .setRepeatsRevocations(later != Later.IGNORE)
                .setTakesCredentials(later == Later.TAKE_CREDENTIALS)
                .setRevivesErased(terms.replaces());
        AccountBeginning agreed = agree(beginning, terms, _ -> whole).beginning();
        try (var arrival = new UploadCall<>(streams().writeAccount())) {
            var dropped = new DroppedParts();
            whole.sendTo(
                    new MessageCount(progress)
                            .andThen(dropped)
                            .andThen(it -> arrival.write(with(agreed, it))));
            WriteAccountResponse written = arrival.finish();
            return new Unpacked(dropped.after(written), List.copyOf(written.getTakenOverList()));
        }
    }

    /**
     * Returns the beginning with which the account may arrive here. If a deleted account is in its
     * way, the service first checks all but the messages, as it must remove that one to write this.
     *
     * @param whole the account, for a service with a mark
     */
    private <E extends Exception> Agreement agree(
            AccountBeginning.Builder beginning, Terms terms, IntFunction<Parts<E>> whole) throws E {
        beginning
                .setKeepsRights(terms.keepsRights())
                .setByOperator(terms.isByOperator())
                .clearReplacesDeleted();
        AccountParts first = AccountParts.newBuilder().setBeginning(beginning).build();
        CheckAccountResponse answer = check(out -> out.accept(first));
        // A service of 0.7 would not notice the mark of a pack.
        Release.ofMark(answer.getMark()).requireFormatsOf(beginning.getMark());
        if (answer.getDeleted() == 0) {
            return new Agreement(beginning.build(), answer.getMark());
        }
        var hasEnd = new AtomicBoolean();
        CheckAccountResponse found =
                check(out -> {
                    out.accept(first);
                    whole.apply(answer.getMark())
                            .sendTo(it -> {
                                checkHolds(terms.isByOperator(), it);
                                hasEnd.compareAndSet(false, isEnd(it));
                                out.accept(it.toBuilder().clearBeginning().clearContents().build());
                            });
                });
        if (!hasEnd.get()) {
            throw new MailException(MailError.INVALID, "The end of the account is missing");
        }
        if (found.getDeleted() != 0 && !found.getContinuesDeleted() && !terms.replaces()) {
            throw new MailException(
                    MailError.ALREADY_EXISTS,
                    "the account was deleted there, with changes that this state lacks: 'culver account undelete' restores it, and --replace gives it up for good");
        }
        return new Agreement(
                beginning.setReplacesDeleted(found.getDeleted()).build(), answer.getMark());
    }

    private <E extends Exception> CheckAccountResponse check(Parts<E> parts) throws E {
        try (var call = new UploadCall<>(streams().checkAccount())) {
            parts.sendTo(call::write);
            return call.finish();
        }
    }

    private static boolean isEnd(AccountParts parts) {
        return parts.hasEnd() || parts.hasEndUnderHold();
    }

    /** Refuses to pass on a legal hold for an administrator, who must not learn the reason. */
    private static void checkHolds(boolean isByOperator, AccountParts parts) {
        if (!isByOperator && (parts.getBeginning().getIsUnderHold() || parts.hasEndUnderHold())) {
            throw new MailException(
                    MailError.CANNOT, "The account cannot be transferred now: ask the operator");
        }
    }

    /** Gives the service's or the file's beginning the agreed terms. */
    private static AccountParts with(AccountBeginning agreed, AccountParts parts) {
        checkHolds(agreed.getByOperator(), parts);
        return parts.hasBeginning()
                ? parts.toBuilder()
                        .setBeginning(
                                parts.getBeginning().toBuilder()
                                        .setMayBeOutdated(agreed.getMayBeOutdated())
                                        .setKeepsRights(agreed.getKeepsRights())
                                        .setByOperator(agreed.getByOperator())
                                        .setRepeatsRevocations(agreed.getRepeatsRevocations())
                                        .setTakesCredentials(agreed.getTakesCredentials())
                                        .setRevivesErased(agreed.getRevivesErased())
                                        .setReplacesDeleted(agreed.getReplacesDeleted()))
                        .build()
                : parts;
    }

    /**
     * Moves an account to another service. The source stays in use while the messages are copied,
     * and is then held: it refuses changes. If the move fails, the source is released, unless the
     * target may have the account. Can be repeated after every failure.
     *
     * @param progress gets the number of messages so far
     * @return what was dropped, in words
     */
    public List<String> moveTo(
            ServiceConnection target, LoginName login, Terms terms, LongConsumer progress) {
        if (isAt(target, login)) {
            return List.of();
        }
        AccountId account = client.findAccount(login);
        // An earlier move may have brought it to a place that has lost it since.
        boolean isHeld = LogEnd.read(client, account).isHeld();
        var there = new AccountMoves(target);
        Agreement agreed =
                there.agree(
                        AccountBeginning.newBuilder()
                                .setAccountId(IdCodec.encode(account))
                                .setMayBeOutdated(isHeld),
                        terms,
                        mark -> whole(login, mark));
        try (var arrival = new UploadCall<>(there.streams().writeAccount())) {
            var rest = ReadAccountRequest.newBuilder().setTakesMark(agreed.mark());
            var dropped = new DroppedParts();
            Consumer<AccountParts> both =
                    new MessageCount(progress)
                            .andThen(dropped)
                            .andThen(parts -> arrival.write(with(agreed.beginning(), parts)))
                            .andThen(parts ->
                                    parts.getObjectsList()
                                            .forEach(it -> rest.addKnownObjects(it.getObjectId())));
            rest.setSince(read(rest, login, both));
            rest.setSince(read(rest, login, both)); // what came meanwhile, which may be hours
            boolean wasHeld = hold(login);
            var hasEnd = new AtomicBoolean();
            try {
                read(
                        rest.setWhole(true),
                        login,
                        parts -> {
                            hasEnd.compareAndSet(false, isEnd(parts));
                            both.accept(parts);
                        });
                return dropped.after(arrival.finish());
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

    private Parts<RuntimeException> whole(LoginName login, int takesMark) {
        return out ->
                read(
                        ReadAccountRequest.newBuilder().setWhole(true).setTakesMark(takesMark),
                        login,
                        out);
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
            failure.rethrowUnless(MailError.NO_SUCH_ACCOUNT);
            return false;
        }
        if (!hold(login)) {
            release(login);
            throw new MailException(
                    MailError.ALREADY_EXISTS,
                    "the account is at the other service, too, but was in use here since: to move it back, first delete it there");
        }
        return true;
    }

    /** Makes an account refuse changes. Returns whether it did so before. */
    private boolean hold(LoginName login) {
        var request = HoldAccountRequest.newBuilder().setLogin(login.value()).build();
        return ServiceCalls.change(() -> calls().holdAccount(request)).getWasHeld();
    }

    /**
     * Makes an account accept changes again after it was moved, or a move was interrupted. Its
     * users may have worked at the other service, so it begins a new life.
     *
     * @return false if it follows another server, and so still accepts none
     */
    public boolean cancel(LoginName login) {
        return !release(login, true).getFollows();
    }

    private void release(LoginName login) {
        var _ = release(login, false);
    }

    private ReleaseAccountResponse release(LoginName login, boolean wasElsewhere) {
        var request =
                ReleaseAccountRequest.newBuilder()
                        .setLogin(login.value())
                        .setWasElsewhere(wasElsewhere)
                        .build();
        return ServiceCalls.change(() -> calls().releaseAccount(request));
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
    @CanIgnoreReturnValue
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
}
