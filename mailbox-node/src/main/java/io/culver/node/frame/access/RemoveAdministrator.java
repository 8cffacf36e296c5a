package io.culver.node.frame.access;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.webhook.ListReceivers;
import io.culver.node.feature.webhook.ReceiverOwners;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.List;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "administrator remove",
        right = Right.SYSTEM,
        takesLong = true,
        text = {
            "Removes an administrator. Their token ends at once; an account of this name stays.",
            "The administrators, support, login links and webhooks that they have added stop working, too."
        })
public record RemoveAdministrator(
        @Argument(label = "NAME", text = "The administrator's name.") LoginName name,
        @Argument(
                        option = "--with-receivers",
                        text = "Also removes the webhooks that they have added.")
                boolean withReceivers,
        @Argument(
                        option = "--take-over",
                        text =
                                "Keeps their administrators, support and webhooks working, as the caller's.")
                boolean takeOver)
        implements Operation<AccessTopic, RemoveAdministrator.Removed> {
    /** The receivers that they had added: removed too, or else left. */
    public record Removed(List<ListReceivers.Listed> receivers) {}

    public RemoveAdministrator(LoginName name, boolean withReceivers) {
        this(name, withReceivers, false);
    }

    @Override
    public Audit audit() {
        return Audit.of("remove-administrator").withAccount(name);
    }

    @Override
    public Removed run(Call<AccessTopic> on) {
        Administrators administrators = on.topic().administrators();
        if (administrators.removeIfDamaged(name)) {
            return new Removed(List.of());
        }
        Administrator found =
                administrators.named(name).orElseThrow(() -> Administrators.unknown(name));
        Chain caller = on.topic().callers().chainOf(on.caller());
        Administrators.requireIndependent(caller, found);
        if (found.isOfficer() && !on.caller().isOperator() && !caller.isOf(found)) {
            // Their account would be unprotected until the operator adds them again.
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "only the operator removes an administrator who has the right holds");
        }
        Dismissals dismissals = on.topic().dismissals();
        List<EventReceiver> own = dismissals.receiversOf(found);
        if (takeOver) {
            dismissals.handOver(found, caller);
        }
        if (withReceivers) {
            own.forEach(it -> on.topic().events().receivers().remove(it.name()));
        }
        dismissals.remove(found);
        ReceiverOwners owners = on.topic().events().receiverOwners();
        return new Removed(own.stream().map(it -> ListReceivers.Listed.of(it, owners)).toList());
    }

    @Override
    public void print(Removed removed, Output out) {
        out.line("administrator %s removed", name);
        for (ListReceivers.Listed it : removed.receivers()) {
            String receiver =
                    it.name() + it.domain().map(domain -> " --domain " + domain).orElse("");
            if (withReceivers || takeOver) {
                out.line("receiver %s %s", receiver, withReceivers ? "removed" : "taken over");
            } else {
                out.line(
                        "their receiver is not called any more; to delete it: culver receiver remove %s",
                        receiver);
            }
        }
    }
}
