package io.culver.standalone.http;

import io.culver.http.api.Route;
import io.culver.model.DomainName;
import io.culver.model.DomainSpelling;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.node.admin.login.UserOrAddress;
import io.culver.node.admin.mailbox.Grantee;
import io.culver.node.frame.api.AccountOrSession;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.TextForms;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Valid arguments for every route, from their types and names. */
final class SampleArguments {
    /** Arguments that are not required, but of which an operation needs some. */
    private static final Map<String, List<String>> NEEDED =
            Map.of(
                    "account add",
                    List.of("hash"),
                    "account password",
                    List.of("hash"),
                    "account undo",
                    List.of("program"),
                    "filter add",
                    List.of("fileInto"),
                    "absence set",
                    List.of("text"),
                    "import",
                    List.of("file"),
                    "site give-up",
                    List.of("id"),
                    "site reinit",
                    List.of("keep"),
                    "message list",
                    List.of("mailbox"),
                    "message story",
                    List.of("messageId"));

    private static final Map<String, Object> BY_NAME =
            Map.ofEntries(
                    Map.entry("code", "123456"),
                    Map.entry("keep", "/nowhere"),
                    Map.entry("file", "0".repeat(64)),
                    Map.entry("hash", ServedApi.HASH),
                    Map.entry("messageId", "<1@a>"),
                    Map.entry("name", "hook"),
                    Map.entry("rights", "lr"),
                    Map.entry("seed", "A".repeat(32)),
                    Map.entry("text", "e"));

    private static final Set<Class<?>> NAMES =
            Set.of(
                    LoginName.class,
                    AccountOrSession.class,
                    GroupName.class,
                    DomainName.class,
                    DomainSpelling.class,
                    Grantee.class,
                    UserOrAddress.class);

    private final TwoDomains domains;

    SampleArguments(TwoDomains domains) {
        this.domains = domains;
    }

    /** Whether the arguments of {@link #own} are refused. */
    static boolean areWrong(Route route) {
        return route.type()
                .name()
                .equals("second-factor confirm"); // the code does not fit the seed
    }

    /** Whether the argument names something that has a domain. */
    static boolean isName(Field field) {
        return NAMES.contains(field.type()) || field.name().equals("task");
    }

    /** Arguments that name only what is in the own domain. */
    Map<String, Object> own(Route route, String account) {
        Map<String, Object> arguments = new LinkedHashMap<>();
        for (Field field : route.type().arguments()) {
            if (field.isRequired()
                    || field.name().equals("account")
                    || NEEDED.getOrDefault(route.type().name(), List.of()).contains(field.name())) {
                arguments.put(field.name(), asArgument(field, value(field, account)));
            }
        }
        if (route.type().name().equals("site follow")) {
            arguments.put("address", "127.0.0.1:1");
        }
        if (route.type().name().matches("(receiver|event) .*") && arguments.containsKey("name")) {
            arguments.put("domain", TwoDomains.OWN);
        }
        return arguments;
    }

    /** Arguments of the own domain, with this value for one of them. */
    Map<String, Object> with(Route route, Field field, Object value) {
        Map<String, Object> arguments = own(route, TwoDomains.ADA);
        if (field.type() == DomainSpelling.class) { // the domain of a file's names
            arguments =
                    new LinkedHashMap<>(
                            Map.of(route.file().orElseThrow().name(), domains.upload()));
        }
        arguments.put(field.name(), asArgument(field, value));
        return arguments;
    }

    private static Object asArgument(Field field, Object value) {
        return field.isList() ? List.of(value) : value;
    }

    private Object value(Field field, String account) {
        Class<?> type = field.type();
        if (NAMES.contains(type)) {
            return type == DomainName.class || type == DomainSpelling.class
                    ? TwoDomains.OWN
                    : type == GroupName.class
                            ? "staff@" + TwoDomains.OWN
                            : field.name().matches("account|target") ? account : TwoDomains.BOB;
        }
        if (field.name().equals("task")) {
            return domains.ownTask;
        }
        if (type.isEnum()) {
            return TextForms.format(type.getEnumConstants()[0]);
        }
        return switch (type.getSimpleName()) {
            case "Instant" -> domains.then.toString();
            case "MailboxName" -> "INBOX";
            case "RowId" -> domains.row;
            case "ScriptText" -> "keep;";
            case "StoredFile" -> domains.upload();
            case "int", "long", "Integer", "Long" -> 1;
            default -> BY_NAME.getOrDefault(field.name(), "x");
        };
    }

    /** What the other domain has for an argument that {@link #isName}. */
    List<Object> others(Field field) {
        List<Object> accounts =
                List.of(
                        TwoDomains.ZED,
                        TwoDomains.ALIAS_IN_OWN,
                        TwoDomains.ALIAS_IN_OTHER,
                        TwoDomains.DELETED,
                        "nameless");
        return switch (field.type().getSimpleName()) {
            case "LoginName", "UserOrAddress" -> accounts;
            case "Grantee" ->
                    Stream.concat(
                                    accounts.stream(),
                                    Stream.of("anyone", "$herd@" + TwoDomains.OTHER))
                            .toList();
            case "AccountOrSession" ->
                    Stream.concat(accounts.stream(), Stream.of(domains.otherSession)).toList();
            case "GroupName" -> List.of("herd@" + TwoDomains.OTHER, "herd");
            case "DomainName", "DomainSpelling" -> List.of(TwoDomains.OTHER);
            default -> List.of(domains.otherTask);
        };
    }

    /** Something of the other domain that does not exist. */
    static Object missing(Field field) {
        return field.name().equals("task")
                ? 987_654_321
                : field.type() == DomainName.class || field.type() == DomainSpelling.class
                        ? "none.example"
                        : "none@" + TwoDomains.OTHER;
    }
}
