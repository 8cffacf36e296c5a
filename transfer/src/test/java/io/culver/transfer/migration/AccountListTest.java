package io.culver.transfer.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.transfer.InvalidInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Account lists, written by hand and by spreadsheets. */
class AccountListTest {
    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ada@old.example,\"a;b,c\"\"d\",ada\nbob,,\n",
                "\uFEFFada@old.example;\"a;b,c\"\"d\";ada\r\nbob;;\r\n",
                "\"ada@old.example\"\t\"a;b,c\"\"d\"\tada\nbob",
                "# user, password, account\n\n ada@old.example ,\"a;b,c\"\"d\", ada \n# and\nbob",
                ",,\nada@old.example,\"a;b,c\"\"d\",ada,,\n   \n,,\nbob\u00A0,,,\n",
                "Our users, by Ann\n\nAccount;User name;Password\nada;ada@old.example;\"a;b,c\"\"d\"\n;bob",
                "user,password,account\nada@old.example,\"a;b,c\"\"d\",ada\n\uFEFFuser,password,account\nbob\n\u001A",
                "{\"user\":\"ada@old.example\",\"password\":\"a;b,c\\\"d\",\"account\":\"ada\"}\n{\"user\":\"bob\"}"
            })
    void readsUserPasswordAndAccount(String text) throws IOException {
        assertEquals(List.of("ada@old.example a;b,c\"d ada", "bob - bob"), read(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ada,x,ada,more\n",
                ",x,ada\n",
                "ada,x,a b\n",
                "ada,\"x\n",
                ",,\n",
                "ada,x\nuser,password\nbob,y\n"
            })
    void refusesInvalidLines(String text) {
        assertThrows(InvalidInputException.class, () -> read(text));
    }

    /** The beginnings of an .xlsx and of an .xls. */
    @ParameterizedTest
    @ValueSource(strings = {"504b0304140006000800", "d0cf11e0a1b11ae10000"})
    void refusesAWorkbookAsSuch(String octets) throws IOException {
        Path file = Files.write(folder.resolve("users"), HexFormat.of().parseHex(octets));
        assertEquals(
                file + " is a workbook or an archive, not text: save the sheet as \"CSV UTF-8\"",
                assertThrows(InvalidInputException.class, () -> AccountList.read(file))
                        .getMessage());
    }

    @Test
    void findsTheDelimiterBelowALineWithoutOne() throws IOException {
        assertEquals(List.of("bob - bob", "ada a,b ada"), read("bob\nada;a,b\n"));
    }

    @Test
    void refusesOtherEncodings() throws IOException {
        Path file = folder.resolve("latin.csv");
        Files.write(file, "ada,Grüße,ada\n".getBytes(StandardCharsets.ISO_8859_1));
        assertThrows(InvalidInputException.class, () -> AccountList.read(file));
    }

    private List<String> read(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("accounts.csv"), text);
        return AccountList.read(file).stream()
                .map(it ->
                        "%s %s %s"
                                .formatted(
                                        it.user(),
                                        it.password()
                                                .map(secret ->
                                                        new String(
                                                                secret.reveal(),
                                                                StandardCharsets.UTF_8))
                                                .orElse("-"),
                                        it.account()))
                .toList();
    }
}
