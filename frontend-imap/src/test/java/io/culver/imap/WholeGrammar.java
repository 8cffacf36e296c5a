package io.culver.imap;

import io.culver.imap.admission.AdmissionConfig;
import io.culver.imap.admission.AdmissionControl;
import io.culver.imap.host.CulverHost;
import io.culver.imap.limits.DrainConfig;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.limits.MessageLimitConfig;
import io.culver.imap.limits.Timeouts;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.netty.Proxies;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.store.LoginResult;
import io.culver.imap.store.MailStore;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NameForm;
import io.culver.model.Octets;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.ScramChallenge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The grammar with all extensions, including optional ones. Every login fails. */
public final class WholeGrammar {
    private static final ImapConfig CONFIG =
            new ImapConfig(
                    InetAddress.getLoopbackAddress(),
                    OptionalInt.empty(),
                    OptionalInt.empty(),
                    Optional.empty(),
                    true,
                    true,
                    true,
                    CulverHost.LOGIN,
                    new Proxies(List.of(), List.of(), List.of()),
                    AdmissionConfig.STANDARD,
                    Timeouts.STANDARD,
                    UploadConfig.STANDARD,
                    new MessageLimitConfig(2, 0),
                    DrainConfig.AT_ONCE,
                    NameForm.STANDARD,
                    Optional.empty(),
                    List.of());

    private WholeGrammar() {}

    public static Grammar get() {
        var meters = new SimpleMeterRegistry();
        var hits = new LimitHits(meters);
        return Grammar.of(
                Extensions.all(
                        CONFIG,
                        new Strangers(),
                        new AdmissionControl(CONFIG.admission(), Clock.systemUTC(), hits),
                        hits,
                        Clock.systemUTC(),
                        meters));
    }

    private static final class Strangers implements MailStore {
        @Override
        public LoginResult logIn(LoginRequest login, boolean needsNameForm) {
            throw new MailException(MailError.AUTHENTICATION_FAILED, "Nobody is known");
        }

        @Override
        public ScramChallenge beginScram(LoginName user) {
            return new ScramChallenge(Octets.EMPTY, 1, "nonce");
        }
    }
}
