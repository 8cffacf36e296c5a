package io.culver.sample;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * Generates signed headers, and the bodies of today's mail: letters, notices, newsletters,
 * documents and photos.
 */
record TodaysMail(RandomChoices random, Prose prose) {
    private static final List<String> SYLLABLES =
            List.of("ba de fi go ku la me ni po ru sa te vi wo zu en ar is on ul".split(" ", -1));
    private static final int RARE_WORDS = 100_000;
    private static final int SHOPS = 40;

    /** {@link MailShape#ATTACHMENTS} has a file, {@link MailShape#HTML} is a newsletter. */
    MailShape shape() {
        int draw = random.between(0, 999);
        if (draw < 135) {
            return MailShape.ATTACHMENTS;
        }
        return draw < 435 ? MailShape.HTML : MailShape.ALTERNATIVE;
    }

    Part body(MailShape shape) {
        if (shape == MailShape.ATTACHMENTS) {
            return Part.multipart("multipart/mixed", random.hex(24), List.of(letter(), file()));
        }
        return shape == MailShape.HTML ? newsletter() : letter();
    }

    /**
     * What relays and filters add: about 5 KB, much of which does not compress. RFC 6376, RFC 8617
     */
    Header sign(Header header, String domain) {
        String verdict =
                "mail.example.org; dkim=pass header.d=%1$s header.s=s1; spf=pass smtp.mailfrom=%1$s; dmarc=pass (p=REJECT) header.from=%1$s"
                        .formatted(domain);
        for (int hop = 0; hop < 4; hop++) {
            header.add(
                    "Received",
                    "from relay%s.%s (relay.%2$s [198.51.100.%s]) by mx.%2$s with ESMTPS (version=TLS1_3 cipher=TLS_AES_256_GCM_SHA384) id %s"
                            .formatted(hop, domain, random.between(1, 254), random.hex(20)));
        }
        header.add("ARC-Seal", "i=1; " + signature("example.org"))
                .add("ARC-Message-Signature", "i=1; " + signature("example.org"))
                .add("ARC-Authentication-Results", "i=1; " + verdict)
                .add("Authentication-Results", verdict)
                .add("DKIM-Signature", "v=1; " + signature(domain));
        if (random.inHundred(35)) {
            header.add("DKIM-Signature", "v=1; " + signature("bulk.example.net"));
        }
        return header.add("X-Filter-State", opaque(random.between(400, 2_400)));
    }

    private String signature(String domain) {
        return "a=rsa-sha256; c=relaxed/relaxed; d=%s; s=s1; h=from:to:subject:date:message-id:mime-version:content-type; bh=%s; b=%s"
                .formatted(domain, opaque(32), opaque(256));
    }

    private String opaque(int octets) {
        return Encodings.base64(random.octets(octets)).strip().replace("\r\n", " ");
    }

    private Part letter() {
        List<String> lines = lines(1 + random.size(18, 400));
        var html = new StringBuilder("<html><body>\r\n");
        String style = style();
        lines.forEach(it -> html.append("<p style=\"%s\">%s</p>\r\n".formatted(style, it)));
        return alternative(String.join("\r\n", lines), html + "</body></html>");
    }

    private Part newsletter() {
        String shop =
                "https://click.shop%s.example.net/ls/%s/"
                        .formatted(random.between(1, SHOPS), random.hex(24));
        var text = new StringBuilder();
        var html = new StringBuilder("<!DOCTYPE html><html><body>\r\n");
        for (int offers = 8 + random.size(25, 230); offers > 0; offers--) {
            String link = shop + Base64.getUrlEncoder().encodeToString(random.octets(48));
            String words = String.join(" ", lines(2));
            text.append(words).append("\r\n").append(link).append("\r\n\r\n");
            html.append(
                            "<table role=\"presentation\" width=\"100%%\"><tr><td style=\"%s\">\r\n"
                                    .formatted(style())
                                    .repeat(3))
                    .append("<a href=\"%s\">%s</a>".formatted(link, words))
                    .append(
                            "<div data-block=\"%s\" style=\"%s\"></div>"
                                    .formatted(opaque(72), style()))
                    .append("</td></tr></table>\r\n".repeat(3));
        }
        return alternative(text.toString(), html + "</body></html>");
    }

    private String style() {
        return "font-family:Helvetica,Arial,sans-serif;font-size:%spx;line-height:1.5;color:#%s;padding:%spx 24px;border-collapse:collapse;mso-table-lspace:0pt"
                .formatted(random.between(12, 24), random.hex(6), random.between(0, 32));
    }

    private Part alternative(String text, String html) {
        return Part.multipart(
                "multipart/alternative",
                random.hex(24),
                List.of(
                        Part.quotedPrintable("plain", text, StandardCharsets.UTF_8),
                        Part.quotedPrintable("html", html, StandardCharsets.UTF_8)));
    }

    private Part file() {
        int octets = 10_000 + random.size(175_000, 3_000_000);
        boolean isPhoto = random.inHundred(25);
        Part file =
                isPhoto
                        ? Part.base64("image/png", NoisePng.square(random, (int) Math.sqrt(octets)))
                        : Part.base64(
                                "application/pdf",
                                TextPdf.of(lines(5 + random.size(150, 3_000)), random, octets));
        return file.with(
                "Content-Disposition",
                "attachment; filename=\"" + rareWord() + (isPhoto ? ".png\"" : ".pdf\""));
    }

    private List<String> lines(int count) {
        return Stream.generate(() ->
                        String.join(
                                " ",
                                prose.words(Script.ENGLISH, 3),
                                rareWord(),
                                rareWord(),
                                prose.words(Script.ENGLISH, 3),
                                rareWord()))
                .limit(count)
                .toList();
    }

    /** As unequally frequent as the words of a language, so that an index has many terms. */
    private String rareWord() {
        var word = new StringBuilder();
        for (int rank = (int) StrictMath.pow(RARE_WORDS, random.generator().nextDouble());
                rank > 0;
                rank /= SYLLABLES.size()) {
            word.append(SYLLABLES.get(rank % SYLLABLES.size()));
        }
        return word.toString();
    }
}
