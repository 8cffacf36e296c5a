package io.culver.node.admin.account;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.NewAccount;
import io.culver.model.NewAccount.Credential;
import io.culver.transfer.InvalidInputException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists of accounts, as spreadsheets and scripts write them. */
@SuppressWarnings("StringConcatToTextBlock") // the line ends matter
class AccountFileTest {
    private static final List<String> ACCOUNTS =
            List.of(
                    "2 ada@example.org Gr\u00FC\u00DFe, 5 {STORAGE=AtMost[amount=20971520]}",
                    "3 bob #{SSHA}abc= {}");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "account,password,hash,storage\nada@example.org,\"Gr\u00FC\u00DFe, 5\",,20M\n"
                        + "bob,,{SSHA}abc=,\n",
                "\uFEFFName;Hash;Password;Storage\r\nada@example.org;;Gr\u00FC\u00DFe, 5;20M\r\n"
                        + "bob;{SSHA}abc=;;\r\n;;;\r\n",
                "\"account\"\t\"password\"\t\"hash\"\t\"storage\"\t\n"
                        + "\"ada@example.org\"\t\"Gr\u00FC\u00DFe, 5\"\t\t\"20M\"\t\n"
                        + "\"bob\"\t\t\"{SSHA}abc=\"",
                "account, hash, password, storage\nada@example.org, , \"Gr\u00FC\u00DFe, 5\", 20M\n"
                        + "bob , {SSHA}abc= , , \n",
                "\n{\"account\":\"ada@example.org\",\"password\":\"Gr\u00FC\u00DFe, 5\","
                        + "\"storage\":20971520}\n"
                        + "{ \"name\": \"bob\", \"hash\": \"{SSHA}abc=\", \"password\": null }\n",
            })
    void readsTheSameAccounts(String text) throws IOException {
        assertEquals(ACCOUNTS, read(text, StandardCharsets.UTF_8));
        assertEquals(ACCOUNTS, read(text, StandardCharsets.UTF_16LE));
        assertEquals(ACCOUNTS, read(text, StandardCharsets.UTF_16BE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bob|{SSHA}abc=",
                "bob|{SSHA}abc=|userdb_mail=maildir:/var/mail/bob",
                "bob  {SSHA}abc=",
                "  bob:{SSHA}abc=::::::",
                "{\"account\":\"bob\",\"hash\":\"{SSHA}abc=\"}"
            })
    void readsTheFilesOfOtherServersWithIndentedComments(String line) throws IOException {
        assertEquals(
                List.of("2 bob #{SSHA}abc= {}"),
                read("  # users\n" + line + "\n\t# left in May\n", StandardCharsets.UTF_8));
    }

    @Test
    void passesOverIndentedCommentsInCsv() throws IOException {
        assertEquals(
                List.of("3 bob #{SSHA}abc= {}"),
                read(
                        "account,hash\r\n\t # left, \"in May\r\n  bob,{SSHA}abc=\r\n  # end",
                        StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "account,password,aliases,domain\nada,x,king countess@old.example,\n"
                        + "bob,x,\" bobby, rob \",example.com\n",
                "Account;Domain;Aliases;Password\nada;;king,countess@old.example;x\n"
                        + "bob;example.com;\"rob;bobby\";x\n",
                "{\"account\":\"ada\",\"aliases\":[\"king\",\"countess@old.example\"],"
                        + "\"password\":\"x\"}\n"
                        + "{\"account\":\"bob\",\"aliases\":\"bobby rob\",\"domain\":\"example.com\","
                        + "\"password\":\"x\"}\n"
            })
    void readsAliasesAndDomains(String text) throws IOException {
        List<String> accounts =
                read(text, StandardCharsets.UTF_8, "example.net").stream()
                        .map(it -> it.split(" ", -1)[1])
                        .toList();
        assertEquals(
                List.of(
                        "ada@example.net=countess@old.example=king@example.net",
                        "bob@example.com=bobby@example.com=rob@example.com"),
                accounts);
    }

    @Test
    void keepsSpacesWithinQuotes() throws IOException {
        assertEquals(
                List.of("2 bob  secret  {}"),
                read("account,password\nbob,\" secret \"\n", StandardCharsets.UTF_8));
    }

    @Test
    void skipsTitlesAndEmptyRowsAboveTheHeader() throws IOException {
        String text = "Our users, by Ann\n;\nUser name;Password\nbob;secret\n";
        assertEquals(List.of("4 bob secret {}"), read(text, StandardCharsets.UTF_8));
    }

    @Test
    void skipsTheDelimiterThatExcelWants() throws IOException {
        String text = "sep=;\r\naccount;password\r\nbob;secret\r\n";
        assertEquals(List.of("3 bob secret {}"), read(text, StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ada,secret,,,x| more cells than the header",
                "ada,,,| either a password or a hash",
                "ada,secret,{SHA}x,| either a password or a hash",
                "a b,secret,,| not allowed",
                ",secret,,| no account",
                "ada,secret,,20X| not a limit: 20X"
            })
    void reportsInvalidLinesAndReadsOn(String line, String reason) throws IOException {
        String text = "account,password,hash,storage\n" + line + "\nbob,secret,,\n";
        List<String> read = read(text, StandardCharsets.UTF_8);

        assertTrue(read.getFirst().startsWith("2 ! "), read.getFirst());
        assertTrue(read.getFirst().contains(reason), read.getFirst());
        assertEquals("3 bob secret {}", read.getLast());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"account\":\"ada\",\"password\":\"x\"| invalid JSON",
                "{\"account\":\"ada\",\"password\":[\"x\"]}| not a JSON object of",
                "{\"account\":\"ada\",\"pasword\":\"x\"}| unknown column \"pasword\"",
                "{\"account\":\"ada\",\"name\":\"bob\"}| two columns account",
                "ada| invalid JSON"
            })
    void reportsInvalidJsonAndReadsOn(String line, String reason) throws IOException {
        String good = "{\"account\":\"bob\",\"password\":\"secret\"}\n";
        List<String> read = read(good + line + "\n" + good, StandardCharsets.UTF_8);

        assertEquals(3, read.size());
        assertTrue(read.get(1).startsWith("2 ! "), read.get(1));
        assertTrue(read.get(1).contains(reason), read.get(1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ada,secret\n",
                "[{\"account\":\"ada\",\"password\":\"secret\"}]",
                "account,account,password\nada,ada,secret\n",
                "password,hash\nsecret,\n"
            })
    void requiresAHeader(String text) {
        assertThrows(InvalidInputException.class, () -> read(text, StandardCharsets.UTF_8));
    }

    @Test
    void refusesOtherEncodings() {
        assertThrows(
                InvalidInputException.class,
                () -> read("account,password\nada,Gr\u00FC\u00DFe\n", StandardCharsets.ISO_8859_1));
    }

    private List<String> read(String text, Charset encoding) throws IOException {
        return read(text, encoding, "");
    }

    private List<String> read(String text, Charset encoding, String domain) throws IOException {
        List<String> read = new ArrayList<>();
        AccountFile.of(() -> new ByteArrayInputStream(text.getBytes(encoding)), "accounts", domain)
                .visit(
                        new AccountFile.Visitor() {
                            @Override
                            public void account(long line, NewAccount account) {
                                read.add(
                                        line
                                                + " "
                                                + names(account)
                                                + " "
                                                + text(account.credential())
                                                + " "
                                                + account.quota());
                            }

                            @Override
                            public void invalid(long line, String account, String reason) {
                                read.add(line + " ! " + account + " " + reason);
                            }
                        });
        return read;
    }

    private static String names(NewAccount account) {
        return Stream.concat(
                        Stream.of(account.login()),
                        account.aliases().stream().sorted(Comparator.comparing(LoginName::value)))
                .map(LoginName::value)
                .collect(Collectors.joining("="));
    }

    private static String text(Credential credential) {
        return switch (credential) {
            case Credential.Password(var secret) ->
                    new String(secret.reveal(), StandardCharsets.UTF_8);
            case Credential.Hash(var written) -> "#" + written;
        };
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    account,password/a,{SSHA}FZHwMnq82ROMeB8Ls0cCNhUrEpiGobmu | 2 a #{SSHA}FZHwMnq82ROMeB8Ls0cCNhUrEpiGobmu {}
                    account,password/a,!$1$Sh6fgzjX$BCgHbvfhlB0TiGEHfjHbg0    | 2 a #!$1$Sh6fgzjX$BCgHbvfhlB0TiGEHfjHbg0 {}
                    account,password/a,$ummer$24                      | 2 a $ummer$24 {}
                    account,password/a,NULL                           | 2 ! a NULL is no password: give one, or * for none
                    account,password,hash,aliases,quota/a,NULL,*,NULL,NULL | 2 a #* {}
                    password,account/# new ones/#Summer24,a           | 3 a #Summer24 {}
                    account,password/#a,old/b,x                       | 3 b x {}
                    account,password,domain/a,x,@example.org          | 2 a@example.org x {}
                    account,password,quota/a,x,0                      | 2 a x {STORAGE=Unlimited[]}
                    account,password,storage/a,x,1.5 GB               | 2 a x {STORAGE=AtMost[amount=1610612736]}
                    account,password,storage/a,x,2048                 | 2 ! a the limit 2048 is in octets: write its unit, as in 2048M or 2048B
                    a:{PLAIN}x                                        | 1 a #{PLAIN}x {}
                    a:$1$s$h:5000:5000::::userdb_quota_rule=*:storage=2048 userdb_quota_rule2=Trash:storage=+1G | 1 a #$1$s$h {STORAGE=AtMost[amount=2097152]}
                    a:$1$s$h::::::nologin=y                           | 1 ! a the field nologin restricts logins: remove it, and restrict them here
                    """)
    void understandsWhatOtherServersExport(String lines, String expected) throws IOException {
        assertEquals(List.of(expected), read(lines.replace('/', '\n'), StandardCharsets.UTF_8));
    }
}
