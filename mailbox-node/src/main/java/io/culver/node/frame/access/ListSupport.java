package io.culver.node.frame.access;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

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
    /**
     * The support staff.
     *
     * @param appointed those of them whom an administrator of the caller's domains has added
     */
    public record Listed(List<LoginName> names, List<Appointed> appointed) {}

    /** Somebody whose rights end with their maker's. */
    public record Appointed(LoginName name, LoginName maker) {}

    @Override
    public Listed run(Call<AccessTopic> on) {
        Administrators all = on.topic().administrators();
        Predicate<LoginName> isVisible =
                it ->
                        on.topic().access().has(on.caller(), it)
                                || on.caller().name().equals(Optional.of(it));
        List<LoginName> names = new ArrayList<>();
        List<Appointed> appointed = new ArrayList<>();
        for (Administrator it : all.of(domain)) {
            if (it.isSupportOf(domain) && !all.hasExpired(it) && !all.isDeleted(it)) {
                LoginName name = all.nameOf(it);
                if (on.topic().access().has(on.caller(), name)) {
                    names.add(name);
                    it.maker()
                            .map(all::nameOf)
                            .filter(isVisible)
                            .ifPresent(maker -> appointed.add(new Appointed(name, maker)));
                }
            }
        }
        return new Listed(names, appointed);
    }

    @Override
    public void print(Listed listed, Output out) {
        listed.names().forEach(it -> out.line("%s", it));
    }
}
