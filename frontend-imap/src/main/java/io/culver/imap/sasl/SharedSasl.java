package io.culver.imap.sasl;

import io.culver.imap.admission.AdmissionControl;
import io.culver.imap.base.LoginMechanism;
import io.culver.imap.base.PlainMechanism;
import io.culver.imap.extension.oauth.OauthBearer;
import io.culver.imap.extension.oauth.XOauth2;
import io.culver.imap.extension.scram.Scram;
import io.culver.imap.protocol.LoginConfig;
import io.culver.imap.protocol.SessionlessMechanism;
import io.culver.model.LoginName;
import io.culver.model.login.LoginClient;
import io.culver.model.login.Sasl;
import io.culver.model.login.ScramChallenge;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lets MTAs use the SASL mechanisms of the IMAP server, and its limits on wrong passwords. */
public final class SharedSasl implements Sasl {
    private static final String SCRAM = "SCRAM-SHA-256";

    private final Map<String, SessionlessMechanism> sessionless = new LinkedHashMap<>();
    private final boolean acceptsScram;
    private final AdmissionControl admission;

    /** SMTP has no command LOGIN, so its mechanism LOGIN is accepted whenever passwords are. */
    public SharedSasl(LoginConfig config, AdmissionControl admission) {
        this.admission = admission;
        acceptsScram = config.mechanisms().contains(SCRAM);
        List<SessionlessMechanism> all =
                new ArrayList<>(List.of(new PlainMechanism(config), new LoginMechanism(config)));
        config.tokenIssuer()
                .ifPresent(it -> all.addAll(List.of(new OauthBearer(it), new XOauth2())));
        all.stream()
                .filter(it ->
                        it instanceof LoginMechanism
                                ? config.acceptsPasswords()
                                : config.accepts(it))
                .forEach(it -> sessionless.put(it.name(), it));
    }

    @Override
    public List<String> mechanisms() {
        return Stream.concat(
                        sessionless.keySet().stream(),
                        acceptsScram ? Stream.of(SCRAM) : Stream.empty())
                .toList();
    }

    @Override
    public Optional<Sasl.Exchange> begin(
            LoginClient client, Function<LoginName, ScramChallenge> challenges) {
        if (acceptsScram && client.mechanism().equals(SCRAM)) {
            return Optional.of(
                    new SharedExchange(Scram.withoutBinding(challenges), client, admission));
        }
        return Optional.ofNullable(sessionless.get(client.mechanism()))
                .map(it -> new SharedExchange(it.begin(), client, admission));
    }

    @Override
    public void loggedIn(InetAddress client, LoginName user) {
        admission.loggedIn(client, user);
    }
}
