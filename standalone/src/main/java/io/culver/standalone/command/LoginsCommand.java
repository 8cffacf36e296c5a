package io.culver.standalone.command;

import io.culver.model.login.PastLogins;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.CredentialsClient;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code culver account logins}. */
@Command(
        name = "logins",
        description = {
            "Lists the last logins of an account and failed attempts, the latest first.",
            "Each line has the last time, the result, the client's address, the mechanism, the"
                    + " version of TLS and the program. Logins of a day that are alike are one line."
        })
final class LoginsCommand implements Callable<Integer> {
    @ParentCommand private AccountCommand account = new AccountCommand();

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private AccountArgument user = new AccountArgument();

    @Option(names = "--json", description = "Prints a JSON object in each line.")
    private boolean isJson;

    @Override
    public Integer call() {
        var out = spec.commandLine().getOut();
        var json = new JsonOutput(out);
        try (AdministrationClient client = account.connect()) {
            var credentials = new CredentialsClient(client);
            Map<String, String> names = new HashMap<>();
            credentials
                    .appPasswords(user.login())
                    .forEach(it -> names.put(it.id(), it.terms().name()));
            for (PastLogins logins : credentials.logins(user.login())) {
                String credential = names.getOrDefault(logins.credential(), logins.credential());
                if (isJson) {
                    json.print(fields(logins, credential));
                } else {
                    out.println(line(logins, credential));
                }
            }
        }
        out.flush();
        return 0;
    }

    private static Map<String, Object> fields(PastLogins logins, String credential) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("first", logins.first());
        fields.put("last", logins.last());
        fields.put("count", logins.count());
        fields.put("outcome", logins.isSuccess() ? "success" : "failure");
        fields.put("reason", logins.failure());
        fields.put("credential", credential);
        fields.put("address", logins.client().address().getHostAddress());
        fields.put("mechanism", logins.client().mechanism());
        fields.put("sending", logins.client().isSending());
        fields.put("tls", logins.client().tls());
        fields.put("program", logins.client().program());
        return fields;
    }

    /** Replaces control characters: the program's name must not control the terminal. */
    private static String line(PastLogins logins, String credential) {
        String result = logins.isSuccess() ? "logged in with " + credential : logins.failure();
        String text =
                String.join(
                        "  ",
                        List.of(
                                logins.last().toString(),
                                result + (logins.count() > 1 ? " ×" + logins.count() : ""),
                                logins.client().address().getHostAddress(),
                                logins.client().mechanism()
                                        + (logins.client().isSending() ? " for sending" : ""),
                                logins.client().tls().isEmpty() ? "no TLS" : logins.client().tls(),
                                logins.client().program()));
        return text.replaceAll("\\p{Cntrl}", "?").strip();
    }
}
