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

/**
 * Leaves out those who support other domains, too, those whose rights have expired, and deleted
 * accounts.
 */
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
        Administrators all = on.topic().administrators();
        return new Listed(
                all.of(domain).stream()
                        .filter(it ->
                                it.isSupportOf(domain) && !all.hasExpired(it) && !all.isDeleted(it))
                        .map(all::nameOf)
                        .filter(it -> on.topic().access().has(on.caller(), it))
                        .toList());
    }

    @Override
    public void print(Listed listed, Output out) {
        listed.names().forEach(it -> out.line("%s", it));
    }
}
