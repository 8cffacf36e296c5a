package io.culver.http.console.page;

import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Visit;
import io.culver.http.console.text.Words;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.admin.account.ChangeQuota;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.admin.account.DisableAccount;
import io.culver.node.admin.account.EnableAccount;
import io.culver.node.admin.account.QuotaAmount;
import io.culver.node.frame.api.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** One action on the ticked accounts of the table, after a question. Each has its own outcome. */
public final class SeveralAccounts {
    /** More than a page of the table has. */
    private static final int MOST = 200;

    public enum Action {
        DISABLE,
        ENABLE,
        QUOTA,
        DELETE
    }

    private SeveralAccounts() {}

    static Response act(Visit visit) {
        Form form = visit.form();
        List<LoginName> ticked = form.all("ticked", LoginName.class);
        if (ticked.isEmpty() || ticked.size() > MOST) {
            throw Failure.of(400, ticked.isEmpty() ? "error.none-ticked" : "error.limit").refusal();
        }
        Action action =
                form.optional("what", Action.class)
                        .orElseThrow(() -> Failure.of(400, "accounts.no-action").refusal());
        boolean locksOut = action == Action.DISABLE || action == Action.DELETE;
        if (locksOut && visit.ownAccount().filter(ticked::contains).isPresent()) {
            throw Failure.of(400, "accounts.not-your-own").refusal();
        }
        Function<LoginName, Operation<?, ?>> operation = operation(action, form);
        if (form.has("confirmed")) {
            return each(visit, action, ticked, operation);
        }
        String question = Words.key("confirm.several", action);
        return Confirmation.ask(
                visit, visit.words().say(question, ticked.size(), ticked, form.entered("storage")));
    }

    private static Function<LoginName, Operation<?, ?>> operation(Action action, Form form) {
        return switch (action) {
            case DISABLE -> DisableAccount::new;
            case ENABLE -> EnableAccount::new;
            case QUOTA -> {
                QuotaAmount typed = form.requiredTyped("storage", QuotaAmount::new);
                var storage = Optional.of(Amounts.requireUnit("storage", typed));
                yield it -> new ChangeQuota(it, storage, Optional.empty(), Optional.empty());
            }
            case DELETE -> it -> new DeleteAccount(it, false);
        };
    }

    private static Response each(
            Visit visit,
            Action action,
            List<LoginName> accounts,
            Function<LoginName, Operation<?, ?>> operation) {
        Map<LoginName, Failure> refused = new LinkedHashMap<>();
        for (LoginName it : accounts) {
            try {
                visit.run(operation.apply(it));
            } catch (MailException refusal) {
                refused.put(
                        it, visit.explain(refusal.error(), String.valueOf(refusal.getMessage())));
            }
        }
        AccountTable table = AccountTable.of(visit);
        return visit.show(
                "several",
                Map.of(
                        "changed",
                        accounts.size() - refused.size(),
                        "areDeleted",
                        action == Action.DELETE,
                        "refused",
                        refused,
                        "back",
                        table.link("/accounts", table.order())));
    }
}
