package io.culver.node.feature.hold;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Map;

/**
 * Fails with {@code NO_SUCH_ACCOUNT}, {@code INVALID}, {@code CANNOT} or {@code LIMIT}, and has
 * then changed nothing.
 */
@Description(
        name = "hold add",
        audit = "add-hold",
        right = Right.HOLDS,
        limitsItself = true,
        json = true,
        takesLong = true,
        text = {
            "Places a legal hold: keeps all that can be restored of these accounts now, and all later mail.",
            "Deleted accounts count, too. Adding an account again cancels its release.",
            "Exits with 1 if the hold came too late for an account, or if the account was moved away."
        })
public record AddHold(
        @Argument(label = "MATTER", text = MatterName.TEXT) MatterName matter,
        @Argument(label = "NAME", text = "The login names or aliases of the accounts.")
                List<LoginName> accounts,
        @Argument(option = "--id", label = "ID", text = NameChoice.IDS) List<String> ids)
        implements Operation<HoldTopic, AddHold.Placed> {
    /**
     * The holds on the named accounts.
     *
     * @param warnings what could still lose the mail
     */
    public record Placed(MatterName matter, List<KeptAccount> accounts, List<String> warnings) {}

    public static AddHold of(String matter, LoginName... accounts) {
        return new AddHold(new MatterName(matter), List.of(accounts), List.of());
    }

    @Override
    public Placed run(Call<HoldTopic> on) {
        if (accounts.isEmpty() || accounts.size() > HoldLimits.ACCOUNTS) {
            throw new MailException(
                    MailError.INVALID,
                    "name 1 to " + HoldLimits.ACCOUNTS + " accounts after the matter");
        }
        HoldTopic topic = on.topic();
        MatterName name = VisibleMatters.qualified(matter, on.caller());

        Map<AccountId, LoginName> found = topic.named().find(name, accounts, ids);
        Matter placed =
                topic.placing()
                        .place(name, found, topic.approvals().callers().personOf(on.caller()));
        topic.approvals().dropReleases(placed, found.keySet());
        return new Placed(
                name,
                topic.shown(placed, found, on.caller()),
                topic.warnings(List.copyOf(found.keySet()), on.caller()));
    }

    @Override
    public void print(Placed result, Output out) {
        if (out.isJson()) {
            out.line("%s", RecordJson.write(result));
        } else {
            out.line("under hold for %s:", result.matter());
            result.accounts().forEach(it -> out.line("%s", it.line()));
        }
        result.warnings().forEach(it -> out.note("warning: " + it));
        for (KeptAccount it : result.accounts()) {
            if (it.tooLate()) {
                out.failure(
                        "too late for "
                                + it.account()
                                + ": its erasure may have begun. What is left is kept; preserve your backups");
            }
            if (it.movedAway()) {
                out.failure(
                        it.account()
                                + " was moved away, or is being moved: the copy here is kept; place a hold at its new installation, too");
            }
        }
    }
}
