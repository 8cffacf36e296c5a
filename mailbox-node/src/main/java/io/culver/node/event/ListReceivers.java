package io.culver.node.event;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import io.culver.node.api.TextForms;
import io.culver.node.event.domain.EventKind;
import io.culver.node.event.domain.EventReceiver;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** There are few, so it has no pages. */
@Description(
        name = "receiver list",
        right = Right.CONTENT,
        reads = true,
        limitsItself = true,
        text = "Lists the receivers of events.")
public record ListReceivers() implements Operation<EventTopic, ListReceivers.All> {
    /**
     * One receiver.
     *
     * @param domain absent for all
     * @param removing whether its removal has begun
     * @param addedBy absent for the operator, and before 0.4
     */
    public record Listed(
            ReceiverName name,
            Optional<DomainName> domain,
            List<EventKind> kinds,
            Optional<String> address,
            Instant added,
            boolean removing,
            Optional<LoginName> addedBy) {
        public static Listed of(EventReceiver it) {
            return new Listed(
                    new ReceiverName(it.name().value()),
                    it.name().domain(),
                    it.kinds().stream().sorted().toList(),
                    it.address().map(Object::toString),
                    it.added(),
                    it.isRemoved(),
                    it.owner().map(EventReceiver.Owner::name));
        }

        void print(Output out) {
            out.line(
                    "%s  %s  %s  %s%s%s",
                    name,
                    domain.map(DomainName::value).orElse("all domains"),
                    kinds.stream().map(TextForms::format).collect(Collectors.joining(",")),
                    address.orElse("no address"),
                    addedBy.map(it -> "  added by " + it).orElse(""),
                    removing ? "  (half removed: run receiver remove again)" : "");
        }
    }

    /** In the order of their names. */
    public record All(List<Listed> receivers) {}

    @Override
    public Audit audit() {
        return Audit.of("list-receivers");
    }

    @Override
    public All run(Call<EventTopic> on) {
        return new All(
                on.topic().receivers().all().stream()
                        .filter(it ->
                                it.name()
                                        .domain()
                                        .map(on.caller()::has)
                                        .orElse(on.caller().hasAllDomains()))
                        .map(Listed::of)
                        .toList());
    }

    @Override
    public void print(All all, Output out) {
        all.receivers().forEach(it -> it.print(out));
    }
}
