package io.culver.node.admin.group;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/** Knows no catch-alls, and no users of other systems who have no account yet. */
@Description(
        name = "group address show",
        right = Right.LOOKUP,
        reads = true,
        text =
                "Shows which group or account has an address. If both have it, the account gets the mail.")
public record ShowAddress(
        @Argument(label = "ADDRESS", text = "Such as info@example.org.") LoginName address)
        implements Operation<GroupTopic, ShowAddress.Holders> {
    /** Both are absent if the address is free. */
    public record Holders(Optional<LoginName> account, Optional<GroupName> group) {}

    @Override
    public Audit audit() {
        return Audit.of("show-address").withAccount(address);
    }

    @Override
    public Holders run(Call<GroupTopic> on) {
        Optional<GroupName> group = on.topic().addresses().find(address);
        if (group.filter(it -> !on.topic().access().has(on.caller(), it.identifier()))
                .isPresent()) {
            throw new MailException(
                    MailError.NO_SUCH_ACCOUNT,
                    "no group in your domains has the address " + address);
        }
        return new Holders(on.directory().find(address).map(DirectoryEntry::login), group);
    }

    @Override
    public void print(Holders holders, Output out) {
        holders.account().ifPresent(it -> out.line("account: %s", it));
        holders.group().ifPresent(it -> out.line("group: %s", it));
        if (holders.account().isEmpty() && holders.group().isEmpty()) {
            out.note("no account and no group has this address");
        }
    }
}
