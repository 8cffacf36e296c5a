package io.culver.node.feature.hold.evidence;

import io.culver.node.feature.hold.Custodian;
import io.culver.node.feature.hold.store.MatterAction;
import io.culver.node.frame.api.Caller;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A search or an export that has been approved.
 *
 * @param isExport whether the archive gets messages, histories and actions beside the index
 * @param lostPrimary when the latest primary was replaced that has not been rescued
 */
public record Order(
        String matter,
        Caller officer,
        List<Custodian> custodians,
        Query query,
        boolean isExport,
        List<MatterAction> actions,
        Optional<Instant> lostPrimary) {

    public Order {
        custodians = List.copyOf(custodians);
        actions = List.copyOf(actions);
    }

    /** Whether a former primary may have evidence of the account that this site lacks. */
    boolean isForked(Custodian custodian) {
        String id = custodian.id().toString();
        return lostPrimary.filter(custodian.keptFrom()::isBefore).isPresent()
                || actions.stream()
                        .anyMatch(it ->
                                it.kind() == MatterAction.Kind.FORKED
                                        && it.accounts().contains(id));
    }
}
