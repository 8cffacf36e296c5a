package io.culver.node.access;

import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.api.Caller;
import io.culver.node.api.PrivateText;
import io.culver.node.api.Table;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What was done to the ways into an account, and by whom: one row for each account, with the latest
 * changes. The account's log cannot have them, as it takes no entry while the account is moved or
 * damaged.
 */
public final class AccessTrail {
    private static final Logger log = LoggerFactory.getLogger(AccessTrail.class);

    /** What was done. */
    public enum Kind {
        PASSWORD_CHANGED,
        APP_PASSWORD_ADDED,
        APP_PASSWORD_REVOKED,
        SECOND_FACTOR_ON,
        SECOND_FACTOR_OFF,
        FORWARD_ADDED,
        ACTS_FOR_OTHERS_ON,
        ACTS_FOR_OTHERS_OFF,
        RECOVERY_CODES_MADE,
        LOGIN_LINK_MADE,
        LOGIN_LINK_USED,
        SESSIONS_ENDED
    }

    /**
     * One change.
     *
     * @param detail the name of the app password, or the address of the forward
     * @param by absent for the operator
     * @param byUser whether it was the account's own user
     * @param address of the client, if that was the user
     */
    public record Step(
            Instant time,
            Kind kind,
            Optional<PrivateText> detail,
            Optional<LoginName> by,
            boolean byUser,
            Optional<String> address) {}

    /** The latest first. */
    public record Steps(List<Step> changes) {}

    private final Registry registry;
    private final Clock clock;

    AccessTrail(Registry registry, Clock clock) {
        this.registry = registry;
        this.clock = clock;
    }

    /** Records a change that the caller has made. */
    public void record(Caller caller, AccountId account, Kind kind) {
        record(caller, account, kind, "");
    }

    /** Does not fail: the change is made, and its result may be shown only once. */
    public void record(Caller caller, AccountId account, Kind kind, String detail) {

        boolean isUser = caller.owns(account);
        var step =
                new Step(
                        clock.instant().truncatedTo(ChronoUnit.MILLIS),
                        kind,
                        Optional.of(detail).filter(it -> !it.isEmpty()).map(PrivateText::new),
                        caller.name(),
                        isUser,
                        caller.address().filter(_ -> isUser).map(InetSocketAddress::getHostString));
        try {
            var _ =
                    table(account)
                            .update(account.toString(), row -> Optional.of(prepend(step, row)));
        } catch (MailException failure) {
            log.atWarn()
                    .addKeyValue("account", account)
                    .setCause(failure)
                    .log(
                            "Change of access is missing from the user's history; the audit log has it");
        }
    }

    private static Steps prepend(Step step, Optional<Steps> row) {
        List<Step> earlier = row.map(Steps::changes).orElse(List.of());
        return new Steps(
                Stream.concat(Stream.of(step), earlier.stream())
                        .limit(AccessLimits.TRAIL)
                        .toList());
    }

    Steps of(AccountId account) {
        return table(account).find(account.toString()).orElse(new Steps(List.of()));
    }

    /** In 4,096 sections, by the beginning of the random id. */
    private Table<Steps> table(AccountId account) {
        return new Table<>(registry, AccessSections.TRAIL.of(account), Steps.class);
    }
}
