package io.culver.node.admin.account;

import io.culver.accounts.password.HashSchemes;
import io.culver.model.LoginName;
import io.culver.model.NewAccount;
import io.culver.model.NewAccount.Credential;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Secret;
import io.culver.transfer.InvalidInputException;
import io.culver.transfer.list.Columns;
import io.culver.transfer.list.ListFile;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The accounts of another system: a CSV file with a header, a JSON object in each line, or a {@link
 * PasswdFile}. All have the same columns.
 */
final class AccountFile {
    private static final String ACCOUNT = "account";
    private static final String PASSWORD = "password";
    private static final String HASH = "hash";
    private static final String ALIASES = ListFile.ALIASES;
    private static final String DOMAIN = "domain";

    /** The longest password or hash, in characters. */
    private static final int CREDENTIAL_MAX = 1_024;

    /** Separates aliases in one cell. */
    private static final Pattern SEPARATOR = Pattern.compile("[\\s\\h,;]+");

    /** How databases export a missing value. */
    private static final Pattern NOTHING = Pattern.compile("NULL|null|\\\\N");

    private static final Map<String, QuotaResource> LIMITS =
            Map.of(
                    "storage", QuotaResource.STORAGE,
                    "messages", QuotaResource.MESSAGE,
                    "mailboxes", QuotaResource.MAILBOX);

    private static final Columns COLUMNS =
            new Columns(
                    List.of(
                            ACCOUNT,
                            PASSWORD,
                            HASH,
                            ALIASES,
                            DOMAIN,
                            "storage",
                            "messages",
                            "mailboxes"),
                    Map.of(
                            "name",
                            ACCOUNT,
                            "user",
                            ACCOUNT,
                            "username",
                            ACCOUNT,
                            "login",
                            ACCOUNT,
                            "email",
                            ACCOUNT,
                            "emailaddress",
                            ACCOUNT,
                            "alias",
                            ALIASES,
                            "quota",
                            "storage"),
                    true);

    private final ListFile list;
    private final String domain;

    private AccountFile(ListFile list, String domain) {
        this.list = list;
        this.domain = domain;
    }

    /** Receives the accounts, in the order of the file. */
    interface Visitor {
        void account(long line, NewAccount account);

        /** A line from which no account can be made. */
        void invalid(long line, String account, String reason);
    }

    /**
     * Reads a file.
     *
     * @param name of the file, for errors
     * @param domain the domain of names without one, if their line has none either; may be empty
     * @throws InvalidInputException if the file is in neither UTF-8 nor UTF-16
     */
    static AccountFile of(ListFile.Source octets, String name, String domain) throws IOException {
        return new AccountFile(ListFile.of(octets, name, COLUMNS), domain);
    }

    /** The number of lines, from which the progress can be computed. */
    long lines() {
        return list.lines();
    }

    /** The number of lines that {@link #visit} passes on, valid or not. Fails as that does. */
    long countRows() throws IOException {
        var rows = new AtomicLong();
        rows(
                new ListFile.Visitor() {
                    @Override
                    public void row(ListFile.Row row) {
                        rows.incrementAndGet();
                    }

                    @Override
                    public void invalid(ListFile.Row row, String reason) {
                        rows.incrementAndGet();
                    }
                });
        return rows.get();
    }

    /**
     * Visits all accounts.
     *
     * @throws InvalidInputException if the file is a JSON array, or the header of a CSV file is
     *     invalid
     */
    void visit(Visitor visitor) throws IOException {
        rows(
                new ListFile.Visitor() {
                    @Override
                    public void row(ListFile.Row row) {
                        NewAccount account;
                        try {
                            account = account(row);
                        } catch (IllegalArgumentException e) {
                            invalid(row, String.valueOf(e.getMessage()));
                            return;
                        }
                        visitor.account(row.line(), account);
                    }

                    @Override
                    public void invalid(ListFile.Row row, String reason) {
                        visitor.invalid(row.line(), row.exact(ACCOUNT), reason);
                    }
                });
    }

    private void rows(ListFile.Visitor visitor) throws IOException {
        Optional<PasswdFile.Format> format = PasswdFile.formatOf(list);
        if (format.isPresent()) {
            PasswdFile.visit(list, format.get(), visitor);
        } else {
            list.visit(visitor);
        }
    }

    private NewAccount account(ListFile.Row row) {
        String name = row.word(ACCOUNT);
        if (name.isEmpty()) {
            throw new InvalidInputException("no account");
        }
        Credential credential = credential(row);
        Map<QuotaResource, QuotaSetting> quota = new EnumMap<>(QuotaResource.class);
        LIMITS.forEach((column, resource) -> {
            if (!value(row, column).isEmpty()) {
                quota.put(resource, limit(value(row, column), resource));
            }
        });
        Set<LoginName> aliases =
                SEPARATOR
                        .splitAsStream(value(row, ALIASES))
                        .filter(it -> !it.isEmpty())
                        .map(it -> loginName(it, row))
                        .collect(Collectors.toSet());
        return new NewAccount(loginName(name, row), aliases, credential, quota);
    }

    private static String value(ListFile.Row row, String column) {
        return NOTHING.matcher(row.word(column)).matches() ? "" : row.word(column);
    }

    /** Panels keep the hash in a column named password. */
    private static Credential credential(ListFile.Row row) {
        boolean isNothing = NOTHING.matcher(row.word(PASSWORD)).matches();
        String password = isNothing ? "" : row.exact(PASSWORD);
        String hash = value(row, HASH);
        if (password.isEmpty() == hash.isEmpty()) {
            throw new InvalidInputException(
                    isNothing
                            ? row.word(PASSWORD) + " is no password: give one, or * for none"
                            : "give either a password or a hash");
        }
        if (password.length() > CREDENTIAL_MAX || hash.length() > CREDENTIAL_MAX) {
            throw new InvalidInputException("the password is too long");
        }
        String word = row.word(PASSWORD);
        if (hash.isEmpty()
                && (word.equals("*")
                        || word.startsWith("{PLAIN}")
                        || HashSchemes.looksLikeHash(word))) {
            return new Credential.Hash(word);
        }
        return hash.isEmpty()
                ? new Credential.Password(Secret.of(password))
                : new Credential.Hash(hash);
    }

    /** Other servers export 0 for no limit. */
    private static QuotaSetting limit(String text, QuotaResource resource) {
        var amount = new QuotaAmount(text);
        if (amount.of(resource).equals(new QuotaSetting.AtMost(0))) {
            return new QuotaSetting.Unlimited();
        }
        amount.doubt(resource)
                .ifPresent(it -> {
                    throw new InvalidInputException(it);
                });
        return amount.of(resource);
    }

    /** Adds the domain of the line, or else of the file, to a name without one. */
    private LoginName loginName(String name, ListFile.Row row) {
        String own = value(row, DOMAIN);
        String suffix = (own.isEmpty() ? domain : own).replaceFirst("^@", "");
        return new LoginName(name.contains("@") || suffix.isEmpty() ? name : name + "@" + suffix);
    }
}
