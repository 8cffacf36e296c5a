package io.culver.node.admin.login;

import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.model.login.AppPassword;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account app-password list",
        audit = "list-app-passwords",
        right = Right.SESSIONS,
        reads = true,
        users = true,
        json = true,
        text = "Lists the app passwords of an account: name, creation, end, last use.")
public record ListAppPasswords(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<LoginTopic, ListAppPasswords.Listed> {

    /** The oldest first. */
    public record Listed(List<Entry> passwords) {}

    /**
     * An app password without its secret.
     *
     * @param id the {@code credential} of its logins and sessions
     * @param networks from where it is accepted; empty for everywhere
     * @param used its last use, to about an hour
     */
    public record Entry(
            String name,
            String id,
            Instant created,
            Optional<Instant> expires,
            List<Network> networks,
            AppPassword.Access access,
            Optional<Instant> used,
            Optional<String> usedFrom) {}

    @Override
    public Listed run(Call<LoginTopic> on) {
        return new Listed(
                on.topic().appPasswords().list(on.accounts().find(account)).stream()
                        .map(ListAppPasswords::entry)
                        .toList());
    }

    private static Entry entry(AppPassword it) {
        return new Entry(
                it.terms().name(),
                it.id(),
                it.created(),
                it.terms().expires(),
                it.terms().networks(),
                it.terms().access(),
                it.lastUse().map(AppPassword.Use::time),
                it.lastUse().map(use -> use.address().getHostAddress()));
    }

    @Override
    public void print(Listed listed, Output out) {
        for (Entry password : listed.passwords()) {
            if (out.isJson()) {
                out.json(fields(password));
            } else {
                out.line("%s", line(password));
            }
        }
    }

    private static Map<String, Object> fields(Entry password) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", password.name());
        fields.put("id", password.id());
        fields.put("created", password.created());
        password.expires().ifPresent(time -> fields.put("expires", time));
        fields.put("networks", password.networks());
        fields.put("readOnly", password.access() == AppPassword.Access.READ_ONLY);
        fields.put("opensMail", password.access().opensMail());
        fields.put("sendsMail", password.access().sendsMail());
        password.used().ifPresent(time -> fields.put("used", time));
        password.usedFrom().ifPresent(address -> fields.put("usedFrom", address));
        return fields;
    }

    private static String line(Entry password) {
        var line = new StringBuilder(password.name());
        line.append(": created ").append(password.created());
        password.expires().ifPresent(time -> line.append(", ends ").append(time));
        password.networks().forEach(it -> line.append(", from ").append(it));
        line.append(
                switch (password.access()) {
                    case FULL -> "";
                    case NO_SEND -> ", no-send";
                    case READ_ONLY -> ", read-only";
                    case SEND_ONLY -> ", send-only";
                });
        line.append(password.used().map(time -> ", last used " + time).orElse(", not used yet"));
        password.usedFrom().ifPresent(address -> line.append(" from ").append(address));
        return line.toString();
    }
}
