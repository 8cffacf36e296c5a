package io.culver.lmtp.auth;

import io.culver.model.AccountId;
import io.culver.model.login.LoginClient;
import io.culver.proto.log.AuditLine;
import io.culver.proto.log.LogFacts;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;

/** Logs and counts the logins at MTAs, with the words that those of IMAP have. */
final class SenderLog {
    private final List<String> mechanisms;
    private final MeterRegistry meters;
    private final Counter delays;

    /**
     * @param mechanisms the accepted ones; others are not named in metrics
     */
    SenderLog(List<String> mechanisms, MeterRegistry meters) {
        this.mechanisms = mechanisms;
        this.meters = meters;
        delays = meters.counter("lmtp_login_delays_total");
    }

    void delayed() {
        delays.increment();
    }

    void ended(LoginClient client, Outcome outcome) {
        String result =
                switch (outcome.kind()) {
                    case OK -> "ok";
                    case FAILED, SUSPENDED, REJECTED -> "failed";
                    case REFUSED -> "refused";
                    case UNAVAILABLE -> "unavailable";
                    case ABANDONED -> "abandoned";
                };
        boolean isOk = outcome.kind() == Outcome.Kind.OK;
        String mechanism = mechanisms.contains(client.mechanism()) ? client.mechanism() : "other";
        meters.counter("lmtp_logins_total", "mechanism", mechanism, "result", result).increment();
        String word = outcome.kind() == Outcome.Kind.SUSPENDED ? "refused" : result;
        new AuditLine(null)
                .with(
                        "source.ip",
                        client.address().equals(AuthRequest.UNKNOWN)
                                ? ""
                                : client.address().getHostAddress())
                .event("authentication", "login", isOk)
                .with("network.protocol", "smtp")
                .with("tls.version", client.tls().isEmpty() ? "none" : "unknown")
                .reason(outcome.reason())
                .with(LogFacts.ACCOUNT, outcome.account().map(AccountId::toString).orElse(""))
                .with("mechanism", client.mechanism())
                .with("user.name", outcome.user())
                .log(isOk ? "Login succeeded" : "Login " + word);
    }
}
