package io.culver.node.frame.access;

import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.AccountId;
import io.culver.model.AnnotationName;
import io.culver.model.Octets;
import io.culver.node.frame.audit.AccessEvent;
import io.culver.node.frame.audit.AccessTrail;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A user's consent that support sees senders and subjects. It is an annotation of the account, so
 * the history shows it, and it moves with the account.
 */
public final class SupportConsent {
    /** How long a consent lasts. */
    public static final Duration PERIOD = Duration.ofDays(1);

    /** The clock of the node that stored a consent may be ahead by this much. */
    private static final Duration SKEW = RetentionLimits.SWEEP_DELAY.dividedBy(2);

    /** Its value is the end of the consent, in ISO 8601. */
    public static final AnnotationName NAME =
            new AnnotationName("/private/vendor/culver/support-consent");

    private final AccountOwners owners;
    private final Clock clock;

    public SupportConsent(AccountOwners owners, Clock clock) {
        this.owners = owners;
        this.clock = clock;
    }

    /** The end of the consent; absent if there is none. Does not load the account's messages. */
    public Optional<Instant> until(AccountId account) {
        Instant now = clock.instant();
        // SETMETADATA can store any value.
        return Optional.ofNullable(
                        owners.owner(account).currentOutline().annotations().values().get(NAME))
                .flatMap(SupportConsent::parse)
                .filter(it -> it.isAfter(now) && !it.isAfter(now.plus(PERIOD).plus(SKEW)));
    }

    /** Gives the consent and returns its end. One that lasts is not prolonged. */
    public Instant give(AccountId account) {
        return until(account)
                .orElseGet(() -> {
                    Instant end = clock.instant().plus(PERIOD).truncatedTo(ChronoUnit.SECONDS);
                    store(account, Optional.of(Octets.ofAscii(end.toString())));
                    return end;
                });
    }

    public void withdraw(AccountId account) {
        store(account, Optional.empty());
    }

    private void store(AccountId account, Optional<Octets> value) {
        owners.owner(account)
                .executeAll(
                        List.of(new Request.SetMetadata(Optional.empty(), Map.of(NAME, value))));
    }

    /** The time in a value of the annotation, if it is one. */
    public static Optional<Instant> parse(Octets value) {
        try {
            return Optional.of(Instant.parse(value.ascii()).truncatedTo(ChronoUnit.MILLIS));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    /** What an entry does to the consent, for the history of access. */
    public static List<AccessEvent> eventsIn(LogReceiver.Decided step) {
        if (!(step.change() instanceof Change.MetadataChanged it)
                || it.mailbox().isPresent()
                || !it.values().containsKey(NAME)) {
            return List.of();
        }
        boolean isGiven =
                it.values()
                        .getOrDefault(NAME, Optional.empty())
                        .flatMap(SupportConsent::parse)
                        .filter(step.entry().time()::isBefore)
                        .isPresent();
        return List.of(
                AccessEvent.of(
                        isGiven
                                ? AccessTrail.Kind.CONSENT_GIVEN
                                : AccessTrail.Kind.CONSENT_WITHDRAWN));
    }
}
