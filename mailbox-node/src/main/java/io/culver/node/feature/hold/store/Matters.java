package io.culver.node.feature.hold.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.Registry;
import io.culver.model.DomainName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The matters by their names. Each domain has names of its own. */
public final class Matters {
    private static final int PAGE = 50;

    private final Table<Matter> rows;

    Matters(Registry registry) {
        rows = new Table<>(registry, HoldSections.MATTERS.at(), Matter.class);
    }

    /** Where a matter is in lists. Those of a domain are adjacent. */
    public static String position(MatterName name) {
        return name.domain().map(DomainName::value).orElse("") + "/" + name.withoutDomain();
    }

    public Optional<Matter> find(MatterName name) {
        return rows.find(position(name));
    }

    /** Adds a matter unless the name is taken. Returns the one that has the name. */
    @CanIgnoreReturnValue
    public Matter open(Matter wanted) {
        return rows.update(position(wanted.name()), row -> row.or(() -> Optional.of(wanted)))
                .orElseThrow();
    }

    /** The matter of a hold, under each name that {@link #adopt} may have given it. */
    public Optional<Matter> of(Hold hold) {
        return Stream.of(
                        hold.name(), hold.name().withoutDomain(), hold.name().withId(hold.matter()))
                .flatMap(it -> rows.findIfSound(position(it)).stream())
                .filter(it -> it.id().equals(hold.matter()))
                .findFirst();
    }

    /**
     * Stores a matter as one of the installation. If another has its name, the id is added to it.
     */
    @CanIgnoreReturnValue
    Matter adopt(Matter matter) {
        for (MatterName name :
                List.of(matter.name().withoutDomain(), matter.name().withId(matter.id()))) {
            rows.deleteIfDamaged(position(name));
            Matter stored = open(new Matter(matter.id(), name, matter.opened()));
            if (stored.id().equals(matter.id())) {
                return stored;
            }
        }
        throw new MailException(
                MailError.CANNOT, "The account's records collide with others: ask the operator");
    }

    /**
     * Makes a domain's matters the installation's, so that its next holder does not see them. Can
     * be repeated.
     */
    public void takeFrom(DomainName domain) {
        for (Matter matter : in(domain)) {
            adopt(matter);
            delete(matter);
        }
    }

    public List<Matter> in(DomainName domain) {
        return Stream.iterate(
                        after(domain + "/", PAGE),
                        page -> !page.isEmpty(),
                        page -> after(position(page.getLast().name()), PAGE))
                .flatMap(List::stream)
                .takeWhile(it -> it.name().domain().equals(Optional.of(domain)))
                .toList();
    }

    public List<Matter> after(String position, int limit) {
        return rows.list(position, limit).stream().map(Map.Entry::getValue).toList();
    }

    public Stream<Matter> stream() {
        return rows.stream().map(Map.Entry::getValue);
    }

    public void delete(Matter matter) {
        rows.update(position(matter.name()), row -> row.filter(it -> !it.id().equals(matter.id())));
    }
}
