package io.culver.mailbox.operation;

import io.culver.mailbox.operation.api.OperationType;
import java.util.List;
import java.util.Optional;

/** All operations. Each line gives one its command, and lets {@code Operations.Run} serve it. */
public final class Operations {
    public static final List<OperationType> ALL =
            List.of(
                    new OperationType(AddToGroup.class),
                    new OperationType(AdoptBuckets.class),
                    new OperationType(ChangeAlias.class),
                    new OperationType(ChangeExpiry.class),
                    new OperationType(ChangeNameForm.class),
                    new OperationType(DeleteGlobalScript.class),
                    new OperationType(DisableAccount.class),
                    new OperationType(EnableAccount.class),
                    new OperationType(EndSessions.class),
                    new OperationType(GetGlobalScript.class),
                    new OperationType(KeepUidls.class),
                    new OperationType(ListDialogues.class),
                    new OperationType(ListGroups.class),
                    new OperationType(MoveObjects.class),
                    new OperationType(PutGlobalScript.class),
                    new OperationType(RemoveFromGroup.class),
                    new OperationType(RenameAccount.class),
                    new OperationType(RestoreMailboxes.class),
                    new OperationType(ReturnObjects.class),
                    new OperationType(ShowObjects.class),
                    new OperationType(StartDialogue.class),
                    new OperationType(StopDialogue.class),
                    new OperationType(UndeleteAccount.class),
                    new OperationType(UndeleteMessages.class));

    private Operations() {}

    public static Optional<OperationType> named(String name) {
        return ALL.stream().filter(type -> type.name().equals(name)).findFirst();
    }
}
