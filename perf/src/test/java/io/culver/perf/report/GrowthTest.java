package io.culver.perf.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.StringReader;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

@Tag("slow")
class GrowthTest {
    private final Growth growth = new Growth("messages");

    @BeforeEach
    void add() {
        growth.add("SELECT", 1_000, Samples.of(1), 200);
        growth.add("SELECT", 100_000, Samples.of(10), 200);
        growth.add("SEARCH <ALL>", 1_000, Samples.of(1), 2_000);
        growth.add("SEARCH <ALL>", 100_000, Samples.of(100), 200_000);
    }

    @Test
    void noTimeMayGrowFasterThanTheAnswer() {
        assertEquals(
                """
                | Command | 1,000 messages | 100,000 messages \
                | Time grows | Answer grows | Reached |
                | --- | --- | --- | --- | --- | --- |
                | SELECT | 1.00 ms (once) | 10.0 ms (once) | 10.0× | 1.00× | **no** |
                | SEARCH <ALL> | 1.00 ms (once) | 100 ms (once) | 100× | 100× | yes |
                """,
                growth.table());
    }

    /** The scales are logarithmic: from 1 to 1,000 ms, and from 1,000 to 100,000 messages. */
    @Test
    void drawsALineForEachCommand() throws Exception {
        Document svg = parse(GrowthPlot.draw(growth));
        var lines = svg.getElementsByTagName("polyline");

        assertEquals(2, lines.getLength());
        assertEquals("80.0,420.0 510.0,286.7 ", ((Element) lines.item(0)).getAttribute("points"));
        assertEquals("80.0,420.0 510.0,153.3 ", ((Element) lines.item(1)).getAttribute("points"));
    }

    private static Document parse(String text)
            throws IOException, ParserConfigurationException, SAXException {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(text)));
    }
}
