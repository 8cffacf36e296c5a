package io.culver.node.frame.record;

import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.catalogue.Catalogue;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Section;
import io.culver.storage.catalogue.SectionName;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rows of the registry that belong to one account or domain, as the catalogue declares them.
 * Their values are never decoded, so damaged rows are copied and erased, too.
 */
public record DeclaredRows(Registry registry, Catalogue catalogue) {
    /** A row can have 256 KiB. */
    private static final int PAGE = 25;

    /** Of a deletion that writers keep overtaking. */
    private static final int ATTEMPTS = 10;

    /** The kinds of sections in which an account's id finds its rows, if they have such a fate. */
    public List<Section> sections(Predicate<Fate> wanted) {
        return catalogue.sections().stream()
                .filter(it -> it.isFoundByAccount() && wanted.test(it.fate()))
                .toList();
    }

    /** Reads as the rows are needed. */
    public Stream<Registry.Row> of(AccountId account, Section section) {
        SectionName name = section.of(account);
        return section.isOfOneAccount()
                ? all(name)
                : registry.find(name.text(), account.toString()).stream();
    }

    private Stream<Registry.Row> all(SectionName section) {
        return Registry.scan(registry, section.text(), PAGE);
    }

    /**
     * Stores a row that arrives with an account. Returns false if this version does not carry its
     * section, as a later one may. Fails with {@code INVALID} if the row is another account's.
     */
    public boolean accept(AccountId account, Registry.Row row) {
        Optional<Section> carried =
                catalogue.find(row.section()).filter(it -> it.fate().pack() == Fate.Pack.CARRIED);
        if (carried.isEmpty()) {
            return false;
        }
        boolean isOwn =
                carried.get().of(account).text().equals(row.section())
                        && (carried.get().isOfOneAccount()
                                || row.name().equals(account.toString()));
        if (!isOwn) {
            throw new MailException(
                    MailError.INVALID, "A row of " + carried.get() + " belongs to another account");
        }
        // After a retry, the store may find the row that this call has added.
        if (!registry.add(row)
                && !registry.find(row.section(), row.name()).equals(Optional.of(row))) {
            throw overtaken();
        }
        return true;
    }

    /** Deletes the rows that go in this step of an account's erasure. Can be repeated. */
    public void erase(AccountId account, Erasure step) {
        for (Section section : sections(it -> it.erasure().equals(step))) {
            erase(account, section);
        }
    }

    /** Instead of the first step under legal hold: leaves the rows that a hold keeps. */
    public void eraseUnderHold(AccountId account) {
        for (Section section :
                sections(it ->
                        it.erasure().equals(Erasure.WITH_MAIL) && it.hold() == Fate.Hold.IGNORED)) {
            erase(account, section);
        }
    }

    private void erase(AccountId account, Section section) {
        SectionName name = section.of(account);
        if (section.isOfOneAccount()) {
            all(name).forEach(this::delete);
        } else {
            Registry.findToDelete(registry, name.text(), account.toString())
                    .ifPresent(this::delete);
        }
    }

    /** Deletes the rows that go with a domain. Can be repeated. */
    public void erase(DomainName domain) {
        for (Section section : catalogue.sections()) {
            if (section.fate().erasure().equals(Erasure.WITH_DOMAIN)) {
                all(section.at(domain)).forEach(this::delete);
            }
        }
    }

    private void delete(Registry.Row row) {
        Optional<Registry.Row> stored = Optional.of(row);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (stored.isEmpty() || registry.delete(stored.get())) {
                return;
            }
            stored = registry.find(row.section(), row.name());
        }
        throw overtaken();
    }

    private static MailException overtaken() {
        return new MailException(MailError.UNAVAILABLE, "too many changes at once: try again");
    }
}
