package io.culver.node.feature.hold;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Turns names into accounts, and refuses unless each is clear. */
final class NameChoice {
    /** The help text of the option that chooses. */
    static final String IDS =
            "If several accounts have had a name: the id of one that is meant. Can be repeated.";

    /**
     * An account that has or had a name.
     *
     * @param remark helps the officer to choose
     */
    record Candidate(AccountId id, LoginName login, String remark) {}

    private NameChoice() {}

    /**
     * Fails with {@code NO_SUCH_ACCOUNT} or {@code INVALID}.
     *
     * @param unknown precedes the names that have no candidate
     */
    static Map<AccountId, LoginName> choose(
            List<LoginName> names,
            List<String> ids,
            Function<LoginName, List<Candidate>> candidates,
            String unknown) {
        Map<AccountId, LoginName> chosen = new LinkedHashMap<>();
        List<String> missing = new ArrayList<>();
        for (LoginName name : names) {
            List<Candidate> all = candidates.apply(name);
            if (all.isEmpty()) {
                missing.add(name.value());
            }
            meant(name, all, ids).forEach(it -> chosen.put(it.id, it.login));
        }
        if (!missing.isEmpty()) {
            throw refusal(MailError.NO_SUCH_ACCOUNT, unknown + " " + some(missing));
        }
        List<String> unused = new ArrayList<>(ids);
        unused.removeAll(chosen.keySet().stream().map(AccountId::toString).toList());
        if (!unused.isEmpty()) {
            throw refusal(
                    MailError.NO_SUCH_ACCOUNT,
                    "none of the named accounts has the id " + some(unused));
        }
        return chosen;
    }

    private static List<Candidate> meant(LoginName name, List<Candidate> all, List<String> ids) {
        if (all.size() < 2) {
            return all;
        }
        List<Candidate> meant = all.stream().filter(it -> ids.contains(it.id.toString())).toList();
        if (meant.isEmpty()) {

            throw refusal(
                    MailError.INVALID,
                    "several accounts have had the name "
                            + name
                            + ": add one or more of "
                            + options(all));
        }
        return meant;
    }

    static String options(List<Candidate> all) {
        return some(
                all.stream().map(it -> "--id " + it.id + " (" + it.remark + ")").sorted().toList());
    }

    private static String some(List<String> all) {
        int count = Math.min(all.size(), HoldLimits.NAMED_IN_REFUSAL);
        return String.join(", ", all.subList(0, count))
                + (count < all.size() ? ", and " + (all.size() - count) + " more" : "");
    }

    private static MailException refusal(MailError error, String text) {
        return new MailException(error, text + "; nothing was changed");
    }
}
