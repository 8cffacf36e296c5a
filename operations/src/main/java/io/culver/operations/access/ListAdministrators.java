package io.culver.operations.access;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Paged;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Never returns a token. */
@Description(
        name = "administrator list",
        right = Right.SYSTEM,
        reads = true,
        text = "Lists the administrators with their domains and rights.")
public record ListAdministrators(
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<ListAdministrators.Page>, Paged {
    /**
     * One administrator.
     *
     * @param domains empty for all
     * @param content whether they may read what mail says
     */
    public record Listed(
            LoginName name,
            List<DomainName> domains,
            boolean support,
            boolean readOnly,
            Optional<Instant> expires,
            boolean hasAccount,
            boolean content) {}

    /** In the order of their names. */
    public record Page(List<Listed> administrators, Optional<String> next) {}

    @Override
    public Audit audit() {
        return Audit.of("list-administrators");
    }

    @Override
    public Page run(Services on) {
        List<Listed> page =
                on.get(Administrators.class).list(after.orElse(""), pageSize()).stream()
                        .map(it ->
                                new Listed(
                                        it.name(),
                                        it.domains(),
                                        it.support(),
                                        it.readOnly(),
                                        it.expires(),
                                        it.account().isPresent(),
                                        it.rights().contains(Right.CONTENT)))
                        .toList();
        return new Page(
                page,
                page.size() < pageSize()
                        ? Optional.empty()
                        : Optional.of(page.getLast().name().value()));
    }

    @Override
    public void print(Page page, Output out) {
        for (Listed it : page.administrators()) {
            out.line(
                    "%s  %s%s%s%s",
                    it.name(),
                    it.domains().isEmpty()
                            ? "all domains"
                            : it.domains().stream()
                                    .map(DomainName::value)
                                    .collect(Collectors.joining(" ")),
                    it.support() ? ", support" : "",
                    it.readOnly() ? ", read-only" + (it.content() ? ", reads mail" : "") : "",
                    it.expires().map(end -> ", until " + end).orElse(""));
        }
    }
}
