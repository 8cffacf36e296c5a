package io.culver.mime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpellingsTest {
    private static boolean finds(String text, String wanted) {
        return CaseFolding.fold(text).contains(CaseFolding.foldWanted(wanted));
    }

    @ParameterizedTest
    @CsvSource({
        "ΤΙΜΟΛΟΓΙΟ, τιμολόγιο",
        "Μάιος, ΜΑΪΟΣ",
        "ἄνθρωπος, άνθρωπος",
        "Королёв, королев",
        "за\u0301мок, замок",
        "мʼяч, м'яч",
        "Bucureşti, București",
        "تمّ تحديث, تم تحديث",
        "فات\u0640\u0640ورة, فاتوره",
        "شر\u0643ت, شر\u06A9ت",
        "پ\u064Aگ\u064Aر\u064A, پ\u06CCگ\u06CCر\u06CC",
        "أحمد, احمد",
        "على, علي",
        "שָׁלוֹם, שלום",
        "٢٠٢٧, 2027",
        "۱۴۰۵, 1405",
        "२०२७, ২০২৭",
        "๒๕๗๐, 2570",
        "হঠা\u09CE, হঠা\u09A4\u09CD\u200D",
        "'請求\r\n書', 請求書",
        "'下雨，\r\n明天', 下雨，明天",
        "'案\n（仮）\nです', 案（仮）です",
        "צה״ל, צה\"ל",
        "בית־ספר, בית-ספר",
        "'ใบแจ้ง\nหนี้', ใบแจ้งหนี้",
        "'サーバー\r\nです', サーバーです"
    })
    void eachSpellingFindsTheOther(String one, String other) {
        assertTrue(finds(one, other) && finds(other, one));
    }

    @ParameterizedTest
    @CsvSource({
        "schön, schon",
        "mã, má",
        "ข้าว, ข่าว",
        "कम, काम",
        "ज़रा, जरा",
        "мой, мои",
        "کی, کے",
        "かぎ, かき",
        "'final report', finalreport",
        "'아버지 가방', 아버지가방"
    })
    void otherWordsStayApart(String one, String other) {
        assertFalse(finds(one, other) || finds(other, one));
    }

    /**
     * A search for nothing but a space, or for a text that begins with an accent, names what is now
     * ignored.
     */
    @Test
    void whatever06FoundIsStillFound() {
        int[] letters =
                "aZ9 \n\t,.(，）請求書ーか。ก้๑άΪς\u0301\u0308ёе\u0640\u064E\u0654يیكکأة٣ৎ\u09CD\u200D\u05B8ש😀𠮷şșﷺ"
                        .codePoints()
                        .toArray();
        var random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            String text =
                    new String(
                            random.ints(12, 0, letters.length).map(it -> letters[it]).toArray(),
                            0,
                            12);
            String folded = CaseFolding.fold(text);
            assertEquals(folded, Spellings.fold(folded), text);
            int from = random.nextInt(12);
            String wanted =
                    text.substring(
                            text.offsetByCodePoints(0, from),
                            text.offsetByCodePoints(0, random.nextInt(from, 12) + 1));
            boolean isIgnored = CaseFolding.fold(wanted).matches(" |[\u0300-\u036F].*");
            if (!isIgnored && CaseFolding.foldCase(text).contains(CaseFolding.foldCase(wanted))) {
                assertTrue(finds(text, wanted), () -> wanted + " in " + text);
            }
        }
    }
}
