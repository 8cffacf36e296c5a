package io.culver.accounts.grpc;

import com.google.protobuf.ByteString;
import io.culver.accounts.access.Grant.Right;
import io.culver.accounts.access.LoginBasis;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.directory.MailLifecycle;
import io.culver.accounts.directory.Recipient;
import io.culver.accounts.directory.Recipients;
import io.culver.accounts.history.LoginHistory;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.login.Authenticator;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.session.Grants;
import io.culver.accounts.throttle.Throttle;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Optionals;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.LoginRequest;
import io.culver.proto.IdCodec;
import io.culver.proto.LoginCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.ThrottleCodec;
import io.culver.proto.log.LogFacts;
import io.culver.proto.mailbox.v1.AccountIdsRequest;
import io.culver.proto.mailbox.v1.AccountIdsResponse;
import io.culver.proto.mailbox.v1.AuthenticateResponse;
import io.culver.proto.mailbox.v1.BeginScramRequest;
import io.culver.proto.mailbox.v1.BeginScramResponse;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.ExpandGroupRequest;
import io.culver.proto.mailbox.v1.ExpandGroupResponse;
import io.culver.proto.mailbox.v1.FindRecipientRequest;
import io.culver.proto.mailbox.v1.FindRecipientResponse;
import io.culver.proto.mailbox.v1.Grant;
import io.culver.proto.mailbox.v1.LogInRequest;
import io.culver.proto.mailbox.v1.LogInResponse;
import io.culver.proto.mailbox.v1.RenewRequest;
import io.culver.proto.mailbox.v1.RenewResponse;
import io.culver.proto.server.CallingFrontEnd;
import io.culver.proto.server.Streams;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The gRPC service {@code culver.mailbox.v1.Directory}. */
public final class DirectoryGrpcService extends DirectoryGrpc.DirectoryImplBase {
    private final Throttle throttle;
    private final Authenticator authenticator;
    private final Passwords passwords;
    private final LoginHistory logins;
    private final Grants grants;
    private final Clock clock;
    private final Accounts accounts;
    private final MailLifecycle mail;
    private final Recipients recipients;
    private final Streams streaming;

    public DirectoryGrpcService(
            Throttle throttle,
            Authenticator authenticator,
            Passwords passwords,
            LoginHistory logins,
            Grants grants,
            Clock clock,
            Accounts accounts,
            MailLifecycle mail,
            Recipients recipients,
            Streams streaming) {
        this.throttle = throttle;
        this.authenticator = authenticator;
        this.passwords = passwords;
        this.logins = logins;
        this.grants = grants;
        this.clock = clock;
        this.accounts = accounts;
        this.mail = mail;
        this.recipients = recipients;
        this.streaming = streaming;
    }

    @Override
    public void logIn(LogInRequest request, StreamObserver<LogInResponse> response) {
        LogInResponse.Builder answer = logIn(LoginCodec.decode(request), request.getWaited());
        if (request.getNameForm() && answer.hasAccepted()) {
            mail.nameForm(IdCodec.accountId(answer.getAccepted().getAccountId()))
                    .ifPresent(answer::setNameForm);
        }
        Unary.answer(response, answer.build());
    }

    private LogInResponse.Builder logIn(LoginRequest login, boolean hasWaited) {
        var response = LogInResponse.newBuilder();
        if (login.attempt().isEmpty()) {
            return response.setAccepted(check(login));
        }
        LoginAttempt attempt = login.attempt().get();
        LoginDelay delay = hasWaited ? LoginDelay.NONE : throttle.begin(attempt);
        if (!delay.isNone()) {
            return response.setDelay(ThrottleCodec.encode(delay));
        }
        return response.setAccepted(
                attempt.check(() -> check(login), outcome -> throttle.end(attempt, outcome)));
    }

    /** Checks the credential, and issues a grant. */
    private AuthenticateResponse check(LoginRequest login) {
        Instant began = clock.instant(); // a change of the password after this ends the session
        List<Octets> verified = new ArrayList<>(1);
        List<LoginBasis> basis = new ArrayList<>(1);
        Identity identity =
                logins.record(
                        login, it -> authenticator.authenticate(it, verified::add, basis::add));
        String session = LogFacts.current().values().getOrDefault(LogFacts.SESSION, "");
        Octets token =
                grants.issue(
                        identity,
                        basis.getFirst(),
                        identity.isReadOnly() ? Set.of(Right.READ) : Set.of(Right.values()),
                        began,
                        session,
                        CallingFrontEnd.current().certified());
        Grant grant =
                encode(token, grants.due(identity, clock.instant()), verified.stream().findFirst());
        return LoginCodec.encode(identity).toBuilder().setGrant(grant).build();
    }

    @Override
    public void renew(RenewRequest request, StreamObserver<RenewResponse> response) {
        if (request.getTokensCount() > AccountLimits.RENEWED_GRANTS) {
            throw new MailException(MailError.INVALID, "Too many grants");
        }
        String frontEnd = CallingFrontEnd.current().certified();
        List<Octets> tokens = request.getTokensList().stream().map(OctetsCodec::decode).toList();
        var renewed = RenewResponse.newBuilder();
        for (Optional<Grants.Renewed> next : grants.renew(tokens, frontEnd)) {
            int index = renewed.getGrantsCount();
            ByteString reminder =
                    index < request.getRemindersCount()
                            ? request.getReminders(index)
                            : ByteString.EMPTY;
            renewed.addGrants(
                    next.map(it -> renew(it, reminder)).orElse(Grant.getDefaultInstance()));
        }
        Unary.answer(response, renewed.build());
    }

    private Grant renew(Grants.Renewed next, ByteString reminder) {
        Optional<Octets> verified = grants.reminders().open(OctetsCodec.decode(reminder));
        verified.ifPresent(passwords::remember);
        return encode(next.token(), next.due(), verified);
    }

    /** Front ends renew a grant after a third of its seconds. */
    private Grant encode(Octets token, Duration due, Optional<Octets> verified) {
        Duration validity = due.isNegative() ? Duration.ZERO : due.multipliedBy(3);
        var grant =
                Grant.newBuilder()
                        .setToken(OctetsCodec.encode(token))
                        .setSeconds((int) Math.ceilDiv(validity.toMillis(), 1000));
        verified.flatMap(this::reminderOf).map(OctetsCodec::encode).ifPresent(grant::setReminder);
        return grant.build();
    }

    /** The day's first one stores a key. It only saves a hash, so no login fails for it. */
    private Optional<Octets> reminderOf(Octets verified) {
        return Optionals.unless(
                MailError.UNAVAILABLE,
                MailError.OUTCOME_UNKNOWN,
                () -> grants.reminders().seal(verified));
    }

    @Override
    public void beginScram(BeginScramRequest request, StreamObserver<BeginScramResponse> response) {
        Unary.answer(
                response, LoginCodec.encode(authenticator.beginScram(LoginCodec.decode(request))));
    }

    @Override
    public void findRecipient(
            FindRecipientRequest request, StreamObserver<FindRecipientResponse> response) {
        LoginName address = NameCodec.loginName(request.getAddress());

        Optional<Recipient> exact = recipients.find(address, request.getForDelivery());
        boolean mayBeFolded =
                request.getForLookup() && exact.map(Recipient::isCatchAll).orElse(true);
        Optional<Recipient> any =
                mayBeFolded ? recipients.findTwin(address).or(() -> exact) : exact;
        // Postfix asks for a domain or a local part only if it has an answer for the address.
        boolean isAddress = !request.getForLookup() || address.value().contains("@");
        if (request.getForDelivery() && isAddress) {
            recipients.requireCertain(address, any);
        }
        Recipient recipient = any.orElseThrow(DirectoryGrpcService::unknown);
        boolean isSuspended = recipients.isSuspended(address, recipient);
        if (isSuspended && !request.getForLookup() && !request.getStoresSuspended()) {
            throw new MailException(MailError.LIMIT, "The domain is suspended; try again later");
        }
        var found = FindRecipientResponse.newBuilder();
        if (request.getForSending()) {
            recipients
                    .senderRule()
                    .senders(address, recipient)
                    .values()
                    .forEach(it -> found.addSenders(it.value()));
            // An address under which nobody may send is unknown to the MTA.
            if (found.getSendersCount() == 0 && !isSuspended && !recipient.isCatchAll()) {
                throw unknown();
            }
        }
        Unary.answer(
                response,
                found.setAccountId(IdCodec.encode(recipient.account()))
                        .setDetail(recipient.detail())
                        .setUser(recipient.isCatchAll() ? "" : recipient.user().value())
                        .setCatchAllUser(recipient.isCatchAll() ? recipient.user().value() : "")
                        .setIsCatchAll(recipient.isCatchAll())
                        .setIsSuspended(isSuspended)
                        .build());
    }

    private static MailException unknown() {
        return new MailException(MailError.NO_SUCH_ACCOUNT, "No such recipient");
    }

    @Override
    public void expandGroup(
            ExpandGroupRequest request, StreamObserver<ExpandGroupResponse> response) {
        var members = ExpandGroupResponse.newBuilder();
        recipients
                .expand(NameCodec.loginName(request.getAddress()))
                .forEach(it -> members.addAddresses(it.value()));
        Unary.answer(response, members.build());
    }

    @Override
    public void accountIds(
            AccountIdsRequest request, StreamObserver<AccountIdsResponse> responses) {
        if (request.getAmongCount() == 0) {
            streaming.answer(responses, this::sendAll);
            return;
        }
        var found = AccountIdsResponse.newBuilder();
        accounts.existing(request.getAmongList().stream().map(IdCodec::accountId).toList())
                .forEach(it -> found.addAccountIds(IdCodec.encode(it)));
        Unary.answer(responses, found.build());
    }

    private void sendAll(Consumer<AccountIdsResponse> out) {
        var batch = AccountIdsResponse.newBuilder();
        accounts.forEach(entry -> {
            if (batch.getAccountIdsCount() == AccountLimits.ACCOUNT_IDS_PER_RESPONSE) {
                out.accept(batch.build());
                batch.clear();
            }
            batch.addAccountIds(IdCodec.encode(entry.account()));
        });
        out.accept(batch.build());
    }
}
