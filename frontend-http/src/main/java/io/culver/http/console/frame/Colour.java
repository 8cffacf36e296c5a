package io.culver.http.console.frame;

import java.util.HexFormat;

/**
 * A brand's colour as a stylesheet. Each theme gets the nearest shade in which text is legible.
 * WCAG 2.2 §1.4.3
 */
record Colour(int red, int green, int blue) {
    /**
     * Relative luminances with a contrast of more than 4.5 to the backgrounds of the light and the
     * dark theme.
     */
    private static final double LIGHTEST = 0.13;

    private static final double DARKEST = 0.38;
    private static final double STEP = 0.05;
    private static final double HOVER = 0.25;

    /**
     * @param digits six hexadecimal ones
     */
    static String stylesheet(String digits) {
        int rgb = HexFormat.fromHexDigits(digits);
        Colour onLight = new Colour(rgb >> 16, (rgb >> 8) & 0xff, rgb & 0xff);
        Colour onDark = onLight;
        while (onLight.luminance() > LIGHTEST) {
            onLight = onLight.towards(0, STEP);
        }
        while (onDark.luminance() < DARKEST) {
            onDark = onDark.towards(0xff, STEP);
        }
        return onLight.rule(":root", 0) + onDark.rule("[data-bs-theme=\"dark\"]", 0xff);
    }

    private String rule(String selector, int extreme) {
        String strong = towards(extreme, HOVER).numbers();
        return "%s { --culver-accent: rgb(%s); --culver-accent-strong: rgb(%s); --bs-link-color-rgb: %s; --bs-link-hover-color-rgb: %s; }\n"
                .formatted(selector, numbers(), strong, numbers(), strong);
    }

    private String numbers() {
        return red + ", " + green + ", " + blue;
    }

    private Colour towards(int extreme, double share) {
        return new Colour(
                red + (int) ((extreme - red) * share),
                green + (int) ((extreme - green) * share),
                blue + (int) ((extreme - blue) * share));
    }

    private double luminance() {
        return 0.2126 * linear(red) + 0.7152 * linear(green) + 0.0722 * linear(blue);
    }

    private static double linear(int channel) {
        double it = channel / 255.0;
        return it <= 0.04045 ? it / 12.92 : Math.pow((it + 0.055) / 1.055, 2.4);
    }
}
