package io.culver.standalone.backup;

import io.culver.storage.cassandra.CassandraConfig;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How {@code sstableloader} is called.
 *
 * @param line of the shell; it lacks only the directory
 * @param input the password, if the line reads one. Audit logs, such as that of Kubernetes, keep
 *     lines but not their input.
 */
record Loader(String line, String input) {
    private static final Pattern OWN_LOGIN =
            Pattern.compile("\\s(-u|--username|-ap|--auth-provider)[\\s=]");

    /** For a program with the operator's options. */
    static Loader of(String program, CassandraConfig config) {
        String hosts =
                config.contactPoints().stream()
                        .map(InetSocketAddress::getHostString)
                        .collect(Collectors.joining(","));
        String line =
                "%s --no-progress --nodes %s --port %s"
                        .formatted(
                                program,
                                Shell.quote(hosts),
                                config.contactPoints().getFirst().getPort());
        return config.access()
                .login()
                .filter(_ -> !OWN_LOGIN.matcher(program).find())
                .map(it ->
                        new Loader(
                                "%s -u %s -pw \"$(cat)\"".formatted(line, Shell.quote(it.user())),
                                new String(it.password().get().reveal(), StandardCharsets.UTF_8)))
                .orElseGet(() -> new Loader(line, ""));
    }
}
