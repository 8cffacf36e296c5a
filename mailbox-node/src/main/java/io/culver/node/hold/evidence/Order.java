package io.culver.node.hold.evidence;

import io.culver.node.api.Caller;
import io.culver.node.hold.Custodian;
import io.culver.node.hold.store.MatterAction;
import java.util.List;

/**
 * A search or an export that has been approved.
 *
 * @param isExport whether the archive gets messages, histories and actions beside the index
 */
public record Order(
        String matter,
        Caller officer,
        List<Custodian> custodians,
        Query query,
        boolean isExport,
        List<MatterAction> actions) {

    public Order {
        custodians = List.copyOf(custodians);
        actions = List.copyOf(actions);
    }
}
