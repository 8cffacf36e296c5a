package io.culver.sample;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Generates a PDF with pages of text, and a picture that gives it its size. ISO 32000-1 §7.5 */
final class TextPdf {
    private static final int PAGE_LINES = 60;
    private static final int WIDTH = 500;

    /** The number of the first page's object. Each page is followed by its content. */
    private static final int FIRST_PAGE = 5;

    private TextPdf() {}

    static byte[] of(List<String> lines, RandomChoices random, int pictureOctets) {
        List<List<String>> pages =
                lines.stream().gather(Gatherers.windowFixed(PAGE_LINES)).toList();
        String kids =
                IntStream.range(0, pages.size())
                        .mapToObj(it -> (FIRST_PAGE + 2 * it) + " 0 R")
                        .collect(Collectors.joining(" "));
        List<String> objects = new ArrayList<>();
        objects.add("<</Type/Catalog/Pages 2 0 R>>");
        objects.add(
                "<</Type/Pages/Kids[%s]/Count %s/MediaBox[0 0 595 842]/Resources<</Font<</F 3 0 R>>/XObject<</P 4 0 R>>>>>>"
                        .formatted(kids, pages.size()));
        objects.add("<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>");
        objects.add(picture(random, pictureOctets / WIDTH));
        for (List<String> page : pages) {
            objects.add(
                    "<</Type/Page/Parent 2 0 R/Contents %s 0 R>>".formatted(objects.size() + 2));
            objects.add(
                    stream(
                            "",
                            "q 60 0 0 60 500 760 cm /P Do Q BT /F 10 Tf 12 TL 50 790 Td ("
                                    + String.join(") ' (", page)
                                    + ") ' ET"));
        }
        return file(objects);
    }

    /** A fifth is blank, as real documents compress a little. */
    private static String picture(RandomChoices random, int height) {
        byte[] pixels = Arrays.copyOf(random.octets(WIDTH * height * 4 / 5), WIDTH * height);
        return stream(
                "/Subtype/Image/ColorSpace/DeviceGray/BitsPerComponent 8/Width %s/Height %s"
                        .formatted(WIDTH, height),
                new String(pixels, ISO_8859_1));
    }

    private static String stream(String entries, String content) {
        return "<<"
                + entries
                + "/Length "
                + content.length()
                + ">>\nstream\n"
                + content
                + "\nendstream";
    }

    private static byte[] file(List<String> objects) {
        var body = new StringBuilder("%PDF-1.4\n");
        var table =
                new StringBuilder("xref\n0 " + (objects.size() + 1) + "\n0000000000 65535 f \n");
        for (int i = 0; i < objects.size(); i++) {
            table.append(String.format(Locale.ROOT, "%010d", body.length())).append(" 00000 n \n");
            body.append(i + 1).append(" 0 obj\n").append(objects.get(i)).append("\nendobj\n");
        }
        String trailer =
                "trailer\n<</Root 1 0 R/Size "
                        + (objects.size() + 1)
                        + ">>\nstartxref\n"
                        + body.length()
                        + "\n%%EOF\n";
        return body.append(table).append(trailer).toString().getBytes(ISO_8859_1);
    }
}
