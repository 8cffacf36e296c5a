package io.culver.imap.base;

import io.culver.imap.admission.AdmissionControl;
import io.culver.imap.admission.UserConnection;
import io.culver.imap.base.LoginLog.Result;
import io.culver.imap.limits.ClientLimit;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.protocol.CapabilityList;
import io.culver.imap.protocol.Claim;
import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.Status;
import io.culver.imap.store.Account;
import io.culver.imap.store.LoginResult;
import io.culver.imap.store.MailStore;
import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NameForm;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Logs users in, for LOGIN and AUTHENTICATE. Repeated failures delay the next attempt, and in the
 * end close the connection. RFC 9051 §6.2
 *
 * <p>If a limit is reached or a service fails, the response code is UNAVAILABLE: after any other
 * code, Thunderbird asks its user for a new password.
 */
final class Logins {

    private final MailStore store;
    private final AdmissionControl admission;
    private final LimitHits hits;
    private final LoginLog log;
    private final Consumer<Session> afterLogin;

    Logins(MailStore store, AdmissionControl admission, LimitHits hits, LoginLog log) {
        this(store, admission, hits, log, _ -> {});
    }

    /**
     * @param afterLogin runs before the OK; if it throws, it must have logged the user out
     */
    Logins(
            MailStore store,
            AdmissionControl admission,
            LimitHits hits,
            LoginLog log,
            Consumer<Session> afterLogin) {
        this.afterLogin = afterLogin;
        this.store = store;
        this.admission = admission;
        this.hits = hits;
        this.log = log;
    }

    /**
     * The refusal of a password over an unencrypted connection; empty if login is allowed.
     *
     * @param mechanism for the log
     * @param user for the log; empty if unknown
     */
    Optional<Reply> refusal(String mechanism, String user, Session session) {
        if (session.canLogIn()) {
            return Optional.empty();
        }
        hits.count(ClientLimit.UNENCRYPTED_LOGIN);
        log.ended(session, mechanism, user, Result.REFUSED, "TLS is required");
        return Optional.of(Reply.no(Code.PRIVACYREQUIRED, "TLS is required to log in"));
    }

    /** Logs in. A failure does not reveal whether the user or the credential was wrong. */
    Reply logIn(String mechanism, Claim claim, Session session, Responder out) {
        var attempt = new Attempt(mechanism, claim, session);
        return attempt.logged(() -> attempt.begin(out), out);
    }

    /** One attempt, which may have to wait because of earlier failures. It ends exactly once. */
    private final class Attempt {

        private final String mechanism;
        private final Claim claim;
        private final Session session;
        private boolean hasEnded;

        Attempt(String mechanism, Claim claim, Session session) {
            this.mechanism = mechanism;
            this.claim = claim;
            this.session = session;
        }

        Reply begin(Responder out) {
            LoginRequest request = Guesses.throttled(claim, client(), limits());
            return switch (store.logIn(request, session.grammar().hasNameForms())) {
                case LoginResult.Accepted(var account) -> accept(account);
                case LoginResult.Delayed login -> {
                    hits.count(ClientLimit.LOGIN_DELAY);
                    yield new Reply.Delayed(login.delay(), new Waiting(login));
                }
                case LoginResult.Rejected() -> reject(out);
            };
        }

        private Reply reject(Responder out) {
            hits.count(ClientLimit.LOGIN_SPRAYING);
            end(Result.FAILED, "Too many attempts");
            Reply.Finished no =
                    Reply.no(Code.UNAVAILABLE, "Too many login attempts; try again later");
            return failed(no, session, out);
        }

        /** Runs a step, and logs its failure. */
        Reply logged(Supplier<Reply> step, Responder out) {
            try {
                return step.get();
            } catch (MailException refusal) {
                String reason = String.valueOf(refusal.getMessage());
                if (refusal.error() != MailError.AUTHENTICATION_FAILED) {
                    end(Result.UNAVAILABLE, reason);
                    throw refusal;
                }
                end(refusal.has(Cause.SUSPENDED_DOMAIN) ? Result.REFUSED : Result.FAILED, reason);
                return refuse(out);
            } catch (RuntimeException fault) {
                end(Result.UNAVAILABLE, "Internal error");
                throw fault;
            }
        }

        private Reply accept(Account account) {
            return claim.finalChallenge(account.identity())
                    .map(text -> SaslResponse.to(text, new Confirmation(account)))
                    .orElseGet(() -> enter(account));
        }

        /** A client that a program has named is not exempt, whatever its address. */
        private AdmissionControl limits() {
            boolean isLimited = session.peer().source().filter(it -> !it.isExempt()).isPresent();
            return isLimited ? admission.withoutExemptions() : admission;
        }

        private LoginClient client() {
            return new LoginClient(
                    session.client(),
                    mechanism,
                    session.peer().tlsProtocol().orElse(""),
                    session.clientId());
        }

        private Reply refuse(Responder out) {
            Reply.Finished no = Reply.no(Code.AUTHENTICATIONFAILED, "Authentication failed");
            return claim.errorChallenge()
                    .map(text -> SaslResponse.to(text, (_, later) -> failed(no, session, later)))
                    .orElseGet(() -> failed(no, session, out));
        }

        private Reply enter(Account account) {
            NameForm names = session.grammar().namesOf(account);
            LoginName user = account.identity().user();
            Optional<UserConnection> connection = limits().admit(session.client(), user);
            if (connection.isEmpty()) {
                end(Result.REFUSED, "Too many connections");
                return Reply.no(Code.UNAVAILABLE, "Too many connections for this user");
            }
            session.setNames(names);
            session.logIn(account, connection.get(), () -> log.loggedOut(session, user.toString()));
            end(Result.OK, "");
            afterLogin.accept(session);
            return Reply.ok(CapabilityList.of(session), "Logged in");
        }

        private void end(Result result, String reason) {
            if (hasEnded) {
                return; // the response could not be sent
            }
            hasEnded = true;
            log.ended(session, mechanism, claim.user(), result, reason);
        }

        /** The password is checked after a delay. */
        private final class Waiting implements Reply.DelayedStep {

            private final LoginResult.Delayed login;

            Waiting(LoginResult.Delayed login) {
                this.login = login;
            }

            @Override
            public Reply run(Responder out) {
                return logged(() -> accept(login.check().get()), out);
            }

            @Override
            public void cancel() {
                login.cancel().run();
                end(Result.ABANDONED, "Connection ended");
            }
        }

        /** The client accepts the server by its response to the final challenge. */
        private final class Confirmation implements SaslResponse {

            private final Account account;

            Confirmation(Account account) {
                this.account = account;
            }

            @Override
            public Reply handle(String base64, Responder out) {
                return logged(() -> enter(account), out);
            }

            @Override
            public void cancel() {
                end(Result.ABANDONED, "The client did not accept the server");
            }
        }
    }

    private Reply failed(Reply.Finished no, Session session, Responder out) {
        if (session.countFailedLogin() < FrontendLimits.FAILED_LOGINS) {
            return no;
        }
        hits.count(ClientLimit.FAILED_LOGINS);
        if (!session.grammar().dialect().isLineByLine()) {
            out.send(Status.bye("Too many failed logins"));
        }
        return new Reply.Finished(no.status(), Reply.Next.CLOSE);
    }
}
