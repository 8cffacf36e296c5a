package io.culver.transfer.migration;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.transfer.InvalidInputException;
import io.culver.transfer.list.Columns;
import io.culver.transfer.list.ListFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the list of accounts to import. Each line has a user of the other server, their password,
 * and the account here. The password may be empty if all users have a common one. The account may
 * be empty if its name is the user's.
 */
public final class AccountList {
    private static final String USER = "user";
    private static final String PASSWORD = "password";
    private static final String ACCOUNT = "account";

    private static final Columns COLUMNS =
            new Columns(
                    List.of(USER, PASSWORD, ACCOUNT),
                    Map.of(
                            "username", USER,
                            "login", USER,
                            "name", USER,
                            "email", USER,
                            "userthere", USER,
                            "passwordthere", PASSWORD,
                            "accounthere", ACCOUNT),
                    false);

    private AccountList() {}

    public record Line(String user, Optional<Secret> password, LoginName account) {}

    /**
     * Reads a file.
     *
     * @throws InvalidInputException if a line is invalid; the text says which, and why
     */
    public static List<Line> read(Path file) throws IOException {
        List<Line> lines = new ArrayList<>();
        ListFile.read(file, COLUMNS)
                .visit(
                        new ListFile.Visitor() {
                            @Override
                            public void row(ListFile.Row row) {
                                try {
                                    lines.add(line(row));
                                } catch (IllegalArgumentException e) {
                                    invalid(row, e.getMessage() + ": give user,password,account");
                                }
                            }

                            @Override
                            public void invalid(ListFile.Row row, String reason) {
                                throw new InvalidInputException(
                                        "line " + row.line() + " of the list: " + reason);
                            }
                        });
        if (lines.isEmpty()) {
            throw new InvalidInputException("no accounts in " + file);
        }
        return lines;
    }

    private static Line line(ListFile.Row row) {
        String user = row.word(USER);
        if (user.isEmpty()) {
            throw new IllegalArgumentException("no user");
        }
        return new Line(
                user,
                Optional.of(row.exact(PASSWORD)).filter(it -> !it.isEmpty()).map(Secret::of),
                new LoginName(row.word(ACCOUNT).isEmpty() ? user : row.word(ACCOUNT)));
    }
}
