package io.culver.node;

import io.culver.model.Network;
import io.culver.model.login.ThrottleLimits;
import io.culver.node.admin.account.PasswordRules;
import io.culver.node.admin.account.RetentionRange;
import io.culver.node.admin.expiry.ExpiryPeriods;
import io.culver.node.admin.sieve.RelaySetting;
import io.culver.node.feature.notice.NoticeConfig;
import io.culver.node.feature.spam.SpamFilter;
import io.culver.node.feature.standby.link.SiteConfig;
import io.culver.node.frame.access.ConsoleConfig;
import io.culver.node.frame.api.OutsideAddresses;
import io.culver.sieve.SieveLanguage;
import java.util.List;
import java.util.Optional;

/**
 * The settings of the topics of a mailbox node.
 *
 * @param standardExpiry of accounts without settings of their own
 * @param spamFilter learns what users move; closed with the node
 * @param outside the addresses that receivers and imports may have
 * @param throttle of logins to the console
 * @param trustedNetworks as for front ends: their wrong passwords count only for their user
 * @param pushContact at which push services reach the operator
 * @param fourEyes whether releasing, searching and exporting legal holds need a second officer
 * @param allowsPlainStore whether the store is plain on purpose, also with master keys
 */
public record NodeSettings(
        ExpiryPeriods standardExpiry,
        Optional<SpamFilter> spamFilter,
        OutsideAddresses outside,
        ThrottleLimits throttle,
        List<Network> trustedNetworks,
        PasswordRules passwordRules,
        SieveLanguage sieve,
        RelaySetting relay,
        SiteConfig site,
        ConsoleConfig console,
        Optional<NoticeConfig> notices,
        RetentionRange retentions,
        Optional<String> pushContact,
        boolean fourEyes,
        boolean allowsPlainStore) {
    /** Without expiry, a spam filter and a relay. */
    public static final NodeSettings STANDARD =
            new NodeSettings(
                    ExpiryPeriods.NEVER,
                    Optional.empty(),
                    new OutsideAddresses(List.of()),
                    ThrottleLimits.STANDARD,
                    List.of(),
                    PasswordRules.STANDARD,
                    new SieveLanguage(),
                    RelaySetting.NONE,
                    SiteConfig.NONE,
                    ConsoleConfig.STANDARD,
                    Optional.empty(),
                    RetentionRange.ANY,
                    Optional.empty(),
                    true,
                    false);
}
