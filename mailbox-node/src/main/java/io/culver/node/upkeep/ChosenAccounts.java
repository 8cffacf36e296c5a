package io.culver.node.upkeep;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.WrongUsage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * One account, or all in the order of their names, so that work on them can resume after a name.
 */
public record ChosenAccounts(Optional<LoginName> account, boolean all) {
    public static final String NAME = "The account's login name.";
    public static final String ALL = "All accounts.";

    /** The directory has no order, so it is read once for each batch of this many names. */
    private static final int BATCH = 100_000;

    public ChosenAccounts {
        if (account.isPresent() == all) {
            throw new WrongUsage("Give either a NAME or --all");
        }
    }

    public Audit audit(String action) {
        return account.map(Audit.of(action)::withAccount).orElse(Audit.of(action));
    }

    /** Of all accounts, those are skipped that are deleted or renamed meanwhile. */
    public void forEach(Call<?> on, Optional<LoginName> after, Consumer<LoginName> work) {
        Optional<String> last = after.map(LoginName::value);
        List<LoginName> names;
        do {
            names = next(on, last);
            for (LoginName name : names) {
                visit(name, work);
                last = Optional.of(name.value());
            }
        } while (names.size() == BATCH);
    }

    void visit(LoginName name, Consumer<LoginName> work) {
        try {
            work.accept(name);
        } catch (MailException e) {
            if (!all || e.error() != MailError.NO_SUCH_ACCOUNT) {
                throw e;
            }
        }
    }

    /** The first names after this one. */
    private List<LoginName> next(Call<?> on, Optional<String> after) {
        if (!all) {
            return account.filter(_ -> after.isEmpty()).stream().toList();
        }
        var names = new TreeSet<>(Comparator.comparing(LoginName::value));
        on.directory()
                .forEach(it -> {
                    if (it.login().value().compareTo(after.orElse("")) > 0
                            && names.add(it.login())
                            && names.size() > BATCH) {
                        names.pollLast();
                    }
                });
        return List.copyOf(names);
    }
}
