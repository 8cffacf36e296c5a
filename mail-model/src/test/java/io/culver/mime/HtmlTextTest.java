package io.culver.mime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Text extracted from HTML. */
class HtmlTextTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            textBlock =
                    """
                    <p>one</p><p>two</p>                             | one/two
                    un<b>bro</b>ken <i> spaced </i>                  | unbroken spaced
                    a<br>b<BR/>c                                     | a/b/c
                    <style>p { x: y }</style>a<script>if (1<2)</script>b | a/b
                    <script><!-- </scrip> --></SCRIPT >a             | a
                    a<!-- <b>no</b> -- > -->b<!-->c<!doctype x>d<?x?>e | abcde
                    <a href="x>y" title='"'>link</a>                 | link
                    <p class="x"">text</p>                           | text
                    &lt;a&gt; &amp; &eacute;&#233;&#xE9;&#x1F600;    | <a> & ééé😀
                    &nosuch; &amp &#0; &#x; a&b                      | &nosuch; & � &#x; a&b
                    &Kappa;&alpha;&Zcaron;&zhcy;&fjlig;&Afr;         | ΚαŽжfj𝔄
                    &CounterClockwiseContourIntegral;                | ∳
                    M&uumlller &notit; &alpha &AMP                   | Müller ¬it; &alpha &
                    &#138;koda &#x92; &#228b &#99999999999;          | Škoda ’ äb �
                    &#00000000000000000000000000000000000065;&#      | A&#
                    1 < 2 <3                                         | 1 < 2 <3
                    <title>no</title>yes                             | yes
                    a&nbsp;&nbsp;b                                   | a b
                    open <b                                          | open
                    <script>open                                     |
                    """)
    void keepsOnlyTheText(String html, String text) throws IOException {
        assertEquals(
                text == null ? "" : text,
                HtmlText.of(new StringReader(html), TextUse.FILTER).replace('\n', '/'));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            textBlock =
                    """
                    see <a href="http://a.example/x?y&amp;z">th</a>is  | see this/http://a.example/x?y&z
                    <A class=b HREF = 'mailto:a@b' id=1>c</A>          | c/mailto:a@b
                    <a href=//c.example/d>c</a><a href=//c.example/d>e | ce///c.example/d
                    <a href="x?a&copy=1&region=2&reg">               | x?a&copy=1&region=2®
                    <area shape=rect href="x y">                       | x y
                    <a href="#top">a</a><a href=JavaScript:b()>b</a>   | ab
                    <img src="cid:1"><a class="href=no">c</a>          | c
                    <script>"<a href=no>"</script><a href="yes         | yes
                    <a =href=no / href>a<a href=>b<p href="no">c       | ab/c
                    """)
    void keepsTargetsOfLinks(String html, String text) throws IOException {
        assertEquals(text, HtmlText.of(new StringReader(html), TextUse.SEARCH).replace('\n', '/'));
    }

    @Test
    void passesOnLinksThatAreTooManyToKeep() throws IOException {
        var html = new StringBuilder();
        for (int i = 0; i < 200_000; i++) {
            html.append("<a href=\"http://example.com/").append(i).append("\">");
        }
        List<String> texts = new ArrayList<>();
        texts.add(
                HtmlText.reader(new StringReader(html.toString()), TextUse.SEARCH, texts::add)
                        .readAllAsString());
        assertEquals(200_000, texts.stream().flatMap(String::lines).distinct().count());
        assertTrue(texts.stream().allMatch(it -> it.length() < 1 << 20));
    }

    @Test
    void acceptsUnlimitedNesting() throws IOException {
        String html = "<div>".repeat(500_000) + "deep" + "&lt;".repeat(500_000);
        long start = System.nanoTime();
        assertTrue(HtmlText.of(new StringReader(html), TextUse.FILTER).startsWith("deep<<"));
        assertTrue(System.nanoTime() - start < 5_000_000_000L);
    }

    @Test
    void streamsTheSameTextToItsEnd() throws IOException {
        String html = "<p>old <b>har</b>bour &amp; sea".repeat(100_000) + "<img alt=end>";
        assertEquals(
                "old harbour & sea\n".repeat(100_000) + "end",
                HtmlText.reader(new StringReader(html), TextUse.SEARCH, _ -> {}).readAllAsString());
    }
}
