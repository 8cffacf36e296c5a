package io.culver.node.admin.sieve;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Secret;
import io.culver.node.frame.access.OwnPassword;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.sieve.language.MailAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Fails with {@code INVALID}, {@code NO_SUCH_MAILBOX}, {@code ALREADY_EXISTS}, {@code LIMIT}, or as
 * {@link SimpleFilters} does.
 */
@Description(
        name = "filter add",
        audit = "add-filter",
        right = Right.CONTENT,
        users = true,
        byLink = true,
        text = {
            "Adds a rule behind the others, and prints its id.",
            "After a rule that files or discards a message, no later rule or script gets it."
        })
public record AddRule(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "from|to|subject|list", text = "What is compared; to includes Cc.")
                Rule.Part field,
        @Argument(label = "contains|is", text = "How it is compared. Case is ignored.")
                Rule.Match match,
        @Argument(label = "TEXT", text = "With what it is compared.") String value,
        @Argument(option = "--file-into", label = "MAILBOX", text = "Stores the message there.")
                Optional<MailboxName> fileInto,
        @Argument(option = "--mark-read", text = "Marks it as read.") boolean markRead,
        @Argument(option = "--flag", text = "Flags it.") boolean flag,
        @Argument(option = "--discard", text = "Stores it nowhere. It cannot be brought back.")
                boolean discard,
        @Argument(
                        option = "--forward",
                        label = "ADDRESS",
                        text = "Sends a copy there. Needs culver.lmtp.relay.")
                Optional<String> forward,
        @Argument(isInCommand = false, text = OwnPassword.HELP) Optional<Secret> presentPassword)
        implements Operation<SieveTopic, AddRule.Added> {

    /** The id of the new rule. */
    public record Added(String id) {}

    @Override
    public Added run(Call<SieveTopic> on) {
        var scripts = new StoredScripts(on, account);
        Rule rule = rule();
        fileInto.ifPresent(scripts.account()::requireMailbox);
        if (forward.isPresent() && !on.topic().relay().isSet()) {
            throw new MailException(
                    MailError.CANNOT, "this server forwards no mail: culver.lmtp.relay is not set");
        }
        // Any rule can hide mail from the user, or file it where others read it.
        if (forward.isPresent() || on.caller().isByLink()) {
            on.topic()
                    .ownPassword()
                    .require(on.caller(), on.accounts().names().entry(account), presentPassword);
        }
        scripts.change(stored -> {
            var filters = new SimpleFilters(stored);
            List<Rule> rules = new ArrayList<>(filters.requireRules().rules());
            if (rules.contains(rule)) {
                throw new MailException(MailError.ALREADY_EXISTS, "the account has this rule");
            }
            rules.add(rule);
            requireRoom(rules, on.topic().language().redirects());
            return filters.with(rules, true);
        });
        StoredScripts.confirm(
                on, account, rule.forward().map(PausedFilters::forward).stream().toList());
        return new Added(rule.id());
    }

    private Rule rule() {
        if (value.isBlank()) {
            throw SieveText.invalid("value", "is empty");
        }
        boolean stores = fileInto.isPresent() || markRead || flag;
        if (discard && stores) {
            throw SieveText.invalid(
                    "discard", "a message that is discarded cannot be filed or marked");
        }
        if (!discard && !stores && forward.isEmpty()) {
            throw new MailException(
                    MailError.INVALID,
                    "the rule does nothing: give --file-into, --mark-read, --flag, --discard or --forward");
        }
        Optional<String> address =
                forward.map(it ->
                        MailAddress.parse(SieveText.line("forward", it, FilterLimits.LINE))
                                .orElseThrow(
                                        () -> SieveText.invalid("forward", "is not an address"))
                                .toString());
        return new Rule(
                field,
                match,
                SieveText.line("value", value, FilterLimits.LINE),
                fileInto,
                markRead,
                flag,
                discard,
                address);
    }

    private static void requireRoom(List<Rule> rules, int redirects) {
        if (rules.size() > FilterLimits.RULES) {
            throw new MailException(
                    MailError.LIMIT, "an account can have " + FilterLimits.RULES + " rules");
        }
        // One message may match all of them.
        if (rules.stream().flatMap(it -> it.forward().stream()).distinct().count() > redirects) {
            throw new MailException(
                    MailError.LIMIT, "rules can forward to " + redirects + " addresses");
        }
    }

    @Override
    public void print(Added added, Output out) {
        out.line("%s", added.id());
    }
}
