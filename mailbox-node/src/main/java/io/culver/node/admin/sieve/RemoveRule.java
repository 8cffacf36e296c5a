package io.culver.node.admin.sieve;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.ArrayList;
import java.util.List;

/** Fails with {@code NO_SUCH_TARGET}, or as {@link SimpleFilters} does. */
@Description(
        name = "filter remove",
        audit = "remove-filter",
        right = Right.CONTENT,
        users = true,
        byLink = true,
        text = "Removes a rule.")
public record RemoveRule(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "ID", text = "As filter list shows it.") String id)
        implements Operation<SieveTopic, Operation.Done> {

    @Override
    public Done run(Call<SieveTopic> on) {
        new StoredScripts(on, account)
                .change(stored -> {
                    var filters = new SimpleFilters(stored);
                    List<Rule> rules = new ArrayList<>(filters.requireRules().rules());
                    if (!rules.removeIf(it -> it.id().equals(id))) {
                        throw new MailException(
                                MailError.NO_SUCH_TARGET, "the account has no rule with this id");
                    }
                    return filters.with(rules, false);
                });
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("rule %s removed", id);
    }
}
