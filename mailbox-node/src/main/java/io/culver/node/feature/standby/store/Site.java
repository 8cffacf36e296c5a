package io.culver.node.feature.standby.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteRole;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The row that says what a site is. Its fields are stored.
 *
 * @param installation the same at both sites; absent until there are two
 * @param term counts forced promotions
 * @param demotion names the present one, so that a pass from before it is not taken for the last
 */
public record Site(
        SiteRole role,
        Optional<String> installation,
        int term,
        Optional<Standby> standby,
        Optional<String> demotion,
        Optional<Promotion> promotion) {
    public static final Site ALONE =
            new Site(
                    SiteRole.PRIMARY,
                    Optional.empty(),
                    0,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());

    /**
     * A site's standby, with the SHA-256 of its secrets.
     *
     * @param token absent until it has used the invitation
     */
    public record Standby(String name, Instant added, String invitation, Optional<String> token) {}

    /** What becomes of the numbers of an account at its first use. */
    public enum Numbers {
        /** Nothing, as the switch was planned. */
        KEPT,
        SKIPPING,
        /** It also gets a new UIDVALIDITY. */
        RENEWING,
        /** Nothing any more, as all accounts have skipped them. */
        SKIPPED
    }

    /**
     * How a site has become the primary.
     *
     * @param complete its time of completeness then
     * @param renewed whether the numbers were {@link Numbers#RENEWING} before they were all skipped
     */
    public record Promotion(
            Instant time, Optional<Instant> complete, Numbers numbers, boolean renewed) {
        public Promotion(Instant time, Optional<Instant> complete, Numbers numbers) {
            this(time, complete, numbers, false);
        }

        public boolean renews() {
            return renewed || numbers == Numbers.RENEWING;
        }

        public Promotion allSkipped() {
            return new Promotion(time, complete, Numbers.SKIPPED, renews());
        }
    }

    public boolean serves() {
        return role == SiteRole.PRIMARY;
    }

    /** Until when a primary keeps the history that it had as a standby; absent if it does not. */
    public Optional<Instant> longHistoryEnd(Instant now) {
        return promotion
                .map(it -> it.time.plus(SiteLimits.HISTORY_AFTER_PROMOTION))
                .filter(now::isBefore);
    }

    public boolean wasForced() {
        return promotion.filter(it -> it.numbers != Numbers.KEPT).isPresent();
    }

    public boolean skipsNumbers() {
        return serves()
                && promotion
                        .filter(it ->
                                it.numbers == Numbers.SKIPPING || it.numbers == Numbers.RENEWING)
                        .isPresent();
    }

    public Site with(SiteRole other, Optional<String> otherDemotion) {
        return new Site(other, installation, term, standby, otherDemotion, promotion);
    }

    public Site with(SiteRole other) {
        return with(other, demotion);
    }

    public Site withStandby(Optional<Standby> other) {
        return new Site(role, installation, term, other, demotion, promotion);
    }

    public Site with(Promotion other) {
        return new Site(role, installation, term, standby, demotion, Optional.of(other));
    }

    public Site in(Optional<String> otherInstallation, int otherTerm) {
        return new Site(role, otherInstallation, otherTerm, standby, demotion, promotion);
    }

    /** Fails with {@code CANNOT} unless it has one of these roles. */
    @CanIgnoreReturnValue
    public Site require(String rule, SiteRole... roles) {
        if (!List.of(roles).contains(role)) {
            throw new MailException(MailError.CANNOT, "This site is " + role.words() + ": " + rule);
        }
        return this;
    }

    /** What users and MTAs get while it does not serve. */
    public MailException refusal() {
        return new MailException(
                MailError.UNAVAILABLE, "This site is " + role.words() + ": use the primary");
    }
}
