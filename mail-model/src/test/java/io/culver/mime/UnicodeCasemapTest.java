package io.culver.mime;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.RawText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The collation of SORT and THREAD. RFC 5051 §2; rule J13 */
class UnicodeCasemapTest {

    @ParameterizedTest
    @CsvSource({
        "Harbour_1, HARBOUR_1",
        "für, FU\u0308R",
        "ÿ, Y\u0308",
        "straße, STRAßE", // the title case of ß is two letters, but not in UnicodeData.txt
        "ﬁsh, fiSH", // decomposed after title case was applied
        "ǆ, D\u017E", // title case first, then decomposed as far as possible
        "Ⅳ, IV",
        "각, 각"
    })
    void makesTitleCaseAndDecomposes(String text, String key) {
        String decomposed = key.replace("\u017E", "z\u030C");
        assertArrayEquals(decomposed.getBytes(StandardCharsets.UTF_8), UnicodeCasemap.key(text));
    }

    @Test
    void ordersByCodePoints() {
        List<String> texts = List.of("", "a", "AB", "b", "_", "\uFFFD", "\uD83D\uDE00");
        for (int i = 1; i < texts.size(); i++) {
            byte[] before = UnicodeCasemap.key(texts.get(i - 1));
            byte[] after = UnicodeCasemap.key(texts.get(i));
            assertTrue(Arrays.compareUnsigned(before, after) < 0, texts.get(i));
        }
    }

    /** The example of RFC 5255 §4.6, and words with an unknown charset. */
    @Test
    void ordersTextsThatCannotBeDecodedLast() {
        List<String> subjects =
                List.of(
                        "=?KOI8-R?Q?=E1=CC=C5=CB=D3=C5=CA?=",
                        "=?UTF-8?Q?=D1=81=D0=95=D0=A0=D0=93=D0=95=D0=99?=",
                        "=?x-unknown?Q?a?=",
                        "=?x-unknown?Q?b?= c",
                        "=?UTF-8?Q?=D0=92=D0=B0=D1=81=D0=B8=D0=BB=D0=B8=FF=B9?=",
                        "=?UTF-8?Q?=D0=C0=D0=BD=D0=B4=D1=80=D0=B5=D0=B9?=");
        List<byte[]> keys =
                subjects.stream()
                        .map(it -> UnicodeCasemap.key(BaseSubject.of(new RawText(it)).text()))
                        .toList();
        assertEquals(keys, keys.stream().sorted(Arrays::compareUnsigned).toList());
    }

    @Test
    void acceptsUnpairedSurrogates() {
        assertEquals(3, UnicodeCasemap.key("a\uD800b").length);
    }

    @ParameterizedTest
    @CsvSource(
            value = {
                "cafe, café, true",
                "CAFÉ, cafe\u0301, true",
                "Koln, Köln, false",
                "STRASSE, Straße, false",
                "STRAßE, Straße, true",
                "fish, ﬁsh, false",
                "don't, don’t, false",
                "istanbul, İstanbul, false",
                "full, ｆｕｌｌ, true",
                "가, 각, false",
                "two lines, 'two\r\n  lines', true"
            })
    void findsPartsOfTexts(String searched, String text, boolean isFound) {
        assertEquals(isFound, contains(searched, text));
    }

    private static boolean contains(String searched, String text) {
        return UnicodeCasemap.fold(text).contains(UnicodeCasemap.fold(searched));
    }

    /** Letters that combine, in each direction and normalization, and what looks like them. */
    private static final String LETTERS =
            "aEoiIé\u0301\u0323ệßſﬁİıI\u0307q=≠\u0338 \n\u00A0½2Ωᾳ\u0345каКйか\u3099がｶﾞ語가각\u1100\u1161\u11A8ﾡￂ´";

    @RepeatedTest(20)
    void theIndexFindsAtLeastAsMuch(RepetitionInfo repetition) {
        var random = new Random(repetition.getCurrentRepetition());
        int found = 0;
        for (int i = 0; i < 20_000; i++) {
            String text = random(random, 8);
            String searched = random(random, 3);
            if (contains(searched, text)) {
                found++;
                String part = UnicodeCasemap.indexedPart(searched);
                assertTrue(
                        CaseFolding.fold(text).contains(CaseFolding.foldWanted(part)),
                        () -> "'" + searched + "' in '" + text + "'");
            }
        }
        assertTrue(found > 100, found + " found");
    }

    private static String random(Random random, int length) {
        int[] points = LETTERS.codePoints().toArray();
        var text = new StringBuilder();
        for (int i = 1 + random.nextInt(length); i > 0; i--) {
            text.appendCodePoint(points[random.nextInt(points.length)]);
        }
        return text.toString();
    }
}
