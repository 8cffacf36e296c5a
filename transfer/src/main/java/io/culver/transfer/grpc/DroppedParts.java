package io.culver.transfer.grpc;

import io.culver.proto.mailbox.v1.AccountParts;
import io.culver.proto.mailbox.v1.WriteAccountResponse;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Sees the parts of an account on their way, and names what has not arrived. */
final class DroppedParts implements Consumer<AccountParts> {
    private final Set<String> atTheSource = new LinkedHashSet<>();

    @Override
    public void accept(AccountParts parts) {
        if (!parts.getDropped().isEmpty()) {
            atTheSource.add(parts.getDropped());
        }
    }

    /** In words. */
    List<String> after(WriteAccountResponse arrival) {
        List<String> all = new ArrayList<>(arrival.getDroppedList());
        all.addAll(atTheSource);
        all.removeAll(arrival.getKeptList());
        return all;
    }
}
