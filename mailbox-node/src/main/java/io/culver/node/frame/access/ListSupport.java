package io.culver.node.frame.access;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.List;

/** Leaves out those who support other domains, too, and those whose rights have ended. */
@Description(
        name = "support list",
        audit = "list-support",
        right = Right.LOOKUP,
        reads = true,
        text = "Lists those who support this domain and no other.")
public record ListSupport(
        @Argument(label = "DOMAIN", text = "The domain, such as example.org.") DomainName domain)
        implements Operation<AccessTopic, ListSupport.Listed> {
    public record Listed(List<LoginName> names) {}

    @Override
    public Listed run(Call<AccessTopic> on) {
        return new Listed(
                on.topic().administrators().of(domain).stream()
                        .filter(it ->
                                it.isSupportOf(domain)
                                        && on.topic().access().has(on.caller(), it.name()))
                        .filter(it -> !on.topic().administrators().hasEnded(it))
                        .map(Administrator::name)
                        .toList());
    }

    @Override
    public void print(Listed listed, Output out) {
        listed.names().forEach(it -> out.line("%s", it));
    }
}
