package io.culver.node.admin.account;

import io.culver.model.LoginName;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.Warns;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account quota",
        right = Right.ACCOUNTS,
        units = true,
        givesNoAccess = true,
        text = {
            "Sets limits of an account, and shows its usage and limits.",
            "Limits that are not given stay as they are."
        })
public record ChangeQuota(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(option = "--storage", label = "OCTETS", text = QuotaAmount.STORAGE)
                Optional<QuotaAmount> storage,
        @Argument(option = "--messages", label = "COUNT", text = QuotaAmount.MESSAGES)
                Optional<QuotaAmount> messages,
        @Argument(option = "--mailboxes", label = "COUNT", text = QuotaAmount.MAILBOXES)
                Optional<QuotaAmount> mailboxes)
        implements Warns, Operation<SettingsTopic, AccountQuota> {

    public ChangeQuota {
        var _ = QuotaAmount.settings(storage, messages, mailboxes);
    }

    private Map<QuotaResource, QuotaSetting> settings() {
        return QuotaAmount.settings(storage, messages, mailboxes);
    }

    @Override
    public List<String> warnings() {
        return QuotaAmount.doubts(storage, messages, mailboxes);
    }

    @Override
    public Audit audit() {
        return Audit.of(settings().isEmpty() ? "find-account" : "set-quota").withAccount(account);
    }

    @Override
    public AccountQuota run(Call<SettingsTopic> on) {
        if (!settings().isEmpty()) {
            on.topic().settings().setQuota(account, settings());
        }
        return AccountQuota.of(on.topic().owners().owner(on.accounts().find(account)).quota());
    }

    @Override
    public void print(AccountQuota quota, Output out) {
        quota.print(out);
    }
}
