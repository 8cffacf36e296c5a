package io.culver.operations.account;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;
import java.util.Map;

/** Accounts with their names, passwords and settings. */
public final class AccountTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(AddAccounts.class),
                new OperationType(ChangeAlias.class),
                new OperationType(ChangeExpiry.class),
                new OperationType(ChangeNameForm.class),
                new OperationType(ChangeQuota.class),
                new OperationType(ChangeRetention.class),
                new OperationType(DeleteAccount.class),
                new OperationType(DisableAccount.class),
                new OperationType(EnableAccount.class),
                new OperationType(KeepUidls.class),
                new OperationType(RenameAccount.class),
                new OperationType(ResyncAccount.class),
                new OperationType(SetActsForOthers.class),
                new OperationType(SetPassword.class),
                new OperationType(SetSharedAccount.class),
                new OperationType(ShowAccount.class),
                new OperationType(UndeleteAccount.class));
    }

    @Override
    public Map<String, String> groups() {
        return Map.of("account", "Adds, changes, lists, verifies, deletes and restores accounts.");
    }
}
