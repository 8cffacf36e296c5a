package io.culver.node.frame.access;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Never returns a token. */
@Description(
        name = "administrator list",
        audit = "list-administrators",
        right = Right.SYSTEM,
        reads = true,
        text = "Lists the administrators with their domains and rights.")
public record ListAdministrators(
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<AccessTopic, ListAdministrators.Page>, Paged {
    /**
     * One administrator.
     *
     * @param domains empty for all
     * @param content whether they may read what mail says
     * @param maker the administrator with whom their rights end
     * @param ended whether they have expired, or have ended with their account or with a maker
     * @param suspended whether they wait for the operator's confirmation after a forced promotion
     * @param officer whether they have the right holds, which version 0.4 could not read in the
     *     list
     */
    public record Listed(
            LoginName name,
            List<DomainName> domains,
            boolean support,
            boolean readOnly,
            Optional<Instant> expires,
            boolean hasAccount,
            boolean content,
            List<Right> chosenRights,
            List<Network> networks,
            Optional<LoginName> maker,
            boolean ended,
            boolean suspended,
            boolean officer) {}

    /** In the order of the names under which they were added. */
    public record Page(List<Listed> administrators, Optional<String> next) {}

    @Override
    public Page run(Call<AccessTopic> on) {
        Administrators all = on.topic().administrators();
        List<Administrator> page = all.list(after.orElse(""), pageSize());
        return new Page(
                page.stream().map(it -> shown(it, all)).toList(),
                page.size() < pageSize()
                        ? Optional.empty()
                        : Optional.of(page.getLast().name().value()));
    }

    private static Listed shown(Administrator it, Administrators all) {
        return new Listed(
                all.nameOf(it),
                it.domains(),
                it.support(),
                it.readOnly(),
                it.expires(),
                it.account().isPresent(),
                it.rights().contains(Right.CONTENT),
                it.chosenRights().stream()
                        .map(right -> right == Right.HOLDS ? Right.LOOKUP : right)
                        .distinct()
                        .toList(),
                it.networks(),
                it.maker().map(all::nameOf),
                all.hasEnded(it),
                all.isSuspended(it),
                it.isOfficer());
    }

    @Override
    public void print(Page page, Output out) {
        for (Listed it : page.administrators()) {
            out.line(
                    "%s  %s%s%s%s%s%s%s%s%s",
                    it.name(),
                    it.domains().isEmpty()
                            ? "all domains"
                            : it.domains().stream()
                                    .map(DomainName::value)
                                    .collect(Collectors.joining(" ")),
                    it.support() ? ", support" : "",
                    it.readOnly() ? ", read-only" + (it.content() ? ", reads mail" : "") : "",
                    it.expires().map(end -> ", until " + end).orElse(""),
                    listed("rights", it.chosenRights()) + (it.officer() ? " holds" : ""),
                    listed("from", it.networks()),
                    it.maker().map(by -> ", ends with " + by).orElse(""),
                    it.ended() ? ", has ended" : "",
                    it.suspended() ? ", suspended" : "");
        }
    }

    private static String listed(String title, List<?> values) {
        return values.isEmpty()
                ? ""
                : values.stream()
                        .map(TextForms::format)
                        .collect(Collectors.joining(" ", ", " + title + " ", ""));
    }
}
