package io.culver.operations.transfer;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Parts;
import io.culver.operations.api.Surroundings;
import io.culver.operations.api.Topic;
import java.util.List;

/** Imports, exports and moves. */
public final class TransferTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(ExportMail.class),
                new OperationType(ImportMail.class),
                new OperationType(MoveAccounts.class),
                new OperationType(OpenAccounts.class),
                new OperationType(PackAccount.class),
                new OperationType(UnpackAccount.class));
    }

    @Override
    public void addTo(Parts parts) {
        Scratch.clear(parts.get(Surroundings.class));
    }
}
