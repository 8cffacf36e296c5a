package io.culver.http.console.page;

import io.nayuki.qrcodegen.QrCode;

/**
 * A QR code for an SVG element.
 *
 * @param size its width and height in modules, with the border
 * @param path the dark modules
 */
public record QrPicture(int size, String path) {
    /** The quiet zone that ISO/IEC 18004 requires. */
    private static final int BORDER = 4;

    static QrPicture of(String text) {
        QrCode code = QrCode.encodeText(text, QrCode.Ecc.MEDIUM);
        var path = new StringBuilder();
        for (int y = 0; y < code.size; y++) {
            for (int x = 0; x < code.size; x++) {
                if (code.getModule(x, y)) {
                    path.append('M').append(x + BORDER).append(' ').append(y + BORDER);
                    path.append("h1v1h-1z");
                }
            }
        }
        return new QrPicture(code.size + 2 * BORDER, path.toString());
    }
}
