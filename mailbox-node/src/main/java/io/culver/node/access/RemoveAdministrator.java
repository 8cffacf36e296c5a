package io.culver.node.access;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import io.culver.node.event.ListReceivers;
import io.culver.node.event.domain.EventReceiver;
import io.culver.node.event.feed.Receivers;
import java.util.List;
import java.util.Set;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "administrator remove",
        right = Right.SYSTEM,
        takesLong = true,
        text = "Removes an administrator. Their token ends at once; an account of this name stays.")
public record RemoveAdministrator(
        @Argument(label = "NAME", text = "The administrator's name.") LoginName name,
        @Argument(
                        option = "--with-receivers",
                        text = "Also removes the receivers of events that they have added.")
                boolean withReceivers)
        implements Operation<AccessTopic, RemoveAdministrator.Removed> {
    /** The receivers that they had added: removed too, or else left. */
    public record Removed(List<ListReceivers.Listed> receivers) {}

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
                administrators
                        .find(name)
                        .orElseThrow(() ->
                                new MailException(
                                        MailError.NO_SUCH_ACCOUNT,
                                        "no administrator has the name " + name));
        Receivers receivers = on.topic().events().receivers();
        List<EventReceiver> own =
                (found.domains().isEmpty()
                                ? on.topic().events().allReceivers()
                                : receivers.of(Set.copyOf(found.domains())))
                        .stream()
                                .filter(it ->
                                        it.owner()
                                                .filter(by -> Callers.isOf(found, by.key()))
                                                .isPresent())
                                .toList();
        if (withReceivers) {
            own.forEach(it -> receivers.remove(it.name()));
        }
        var _ = administrators.remove(name);
        return new Removed(own.stream().map(ListReceivers.Listed::of).toList());
    }

    @Override
    public void print(Removed removed, Output out) {
        out.line("administrator %s removed", name);
        for (ListReceivers.Listed it : removed.receivers()) {
            String receiver =
                    it.name() + it.domain().map(domain -> " --domain " + domain).orElse("");
            out.line(
                    withReceivers
                            ? "receiver %s removed"
                            : "their receiver still gets events; to end that: culver receiver remove %s",
                    receiver);
        }
    }
}
