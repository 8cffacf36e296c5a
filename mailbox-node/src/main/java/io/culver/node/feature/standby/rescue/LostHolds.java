package io.culver.node.feature.standby.rescue;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.HoldSections;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.Holds;
import io.culver.node.feature.hold.store.MatterAction;
import io.culver.node.feature.hold.store.MatterActions;
import io.culver.node.feature.standby.follower.ShippedHolds;
import io.culver.node.feature.standby.follower.StandbyNode;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.Survey;
import io.culver.node.feature.standby.store.HoldRows;
import io.culver.node.feature.standby.store.SiteRecords;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the legal holds that only the former primary has, and the actions of their matters. It
 * reports nothing, as the caller may not know of holds.
 */
record LostHolds(Rescue rescue) {
    private static final Logger log = LoggerFactory.getLogger(LostHolds.class);

    private HoldStore store() {
        return new HoldStore(
                rescue.here().guardedAccounts().registry(),
                rescue.node().store().marks(),
                rescue.node().core().node().clock());
    }

    /** Holds come before any mail, and actions once their matters are here. */
    static boolean isFor(Stage stage, RecordKey key) {
        return switch (stage) {
            case REVOCATIONS -> HoldRows.isHold(key);
            case MAIL -> HoldRows.isAction(key);
            case COMMANDS -> false;
        };
    }

    /**
     * @param replaced when the former primary was replaced
     */
    void bring(List<RecordKey> keys, Instant replaced) {
        for (Survey.Found found :
                rescue.survey(keys).flatMap(List::stream).filter(this::differs).toList()) {
            if (HoldRows.isHold(found.key())) {
                bringHolds(found, replaced);
            } else {
                bringAction(found);
            }
        }
    }

    private boolean differs(Survey.Found found) {
        return found.damage().isPresent()
                || !found.row().equals(rescue.node().records().row(found.key()));
    }

    private void bringHolds(Survey.Found found, Instant replaced) {
        StandbyNode node = rescue.node();
        new ShippedHolds(node).markStore();
        RecordKey key = found.key();
        AccountId account = SiteRecords.id(key.name());
        Optional<Holds> there = found.row().flatMap(it -> HoldRows.read(key, it, Holds.class));
        if (there.isEmpty()) {
            // A damaged row keeps the account here as it does there.
            Octets damaged = Octets.ofAscii("damaged");
            store().registry().add(new Registry.Row(key.section(), key.name(), damaged));
            log.atWarn()
                    .addKeyValue("account", account)
                    .log("A legal hold of the former primary is damaged; repeat 'hold add'");
            return;
        }
        List<Hold> lost =
                there.get().holds().stream()
                        .filter(it -> !isReleasedSince(replaced, account, it))
                        .toList();
        store().regain(account, rescue.here().entry(account).map(DirectoryEntry::login), lost);
    }

    private boolean isReleasedSince(Instant time, AccountId account, Hold hold) {
        return store().soundHoldsOf(account).stream()
                .filter(it -> it.matter().equals(hold.matter()))
                .flatMap(it -> it.released().stream())
                .anyMatch(it -> !it.began().isBefore(time));
    }

    private void bringAction(Survey.Found found) {
        Optional<MatterAction> action =
                found.row().flatMap(it -> HoldRows.read(found.key(), it, MatterAction.class));
        Optional<MatterActions> record =
                store().matters().stream()
                        .filter(it ->
                                HoldSections.ACTIONS
                                        .at(it.id())
                                        .text()
                                        .equals(found.key().section()))
                        .findAny()
                        .map(store()::actions);
        record.ifPresent(it -> it.addMissing(action.stream().toList()));
    }

    /**
     * Records for the officers that the former primary has a history of the account which this site
     * lacks.
     */
    void recordFork(AccountId account) {
        for (Hold hold : store().soundHoldsOf(account)) {
            store().actions(store().matterOf(hold))
                    .add(
                            MatterAction.of(
                                    rescue.node().now(),
                                    MatterAction.Kind.FORKED,
                                    List.of(account)));
        }
        log.atWarn()
                .addKeyValue("account", account)
                .log(
                        "The former primary has evidence for a legal hold; let it follow, and run 'site reinit --keep' there");
    }
}
