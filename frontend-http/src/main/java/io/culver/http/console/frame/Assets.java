package io.culver.http.console.frame;

import io.culver.http.web.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Stylesheets, script and icon. A link has a hash of its file, so browsers may keep that. */
public final class Assets {
    private record Asset(Response response, int hash) {}

    private static final String PATH = "/assets/";
    private static final Pattern COLOUR = Pattern.compile(PATH + "colour-(\\p{XDigit}{6})\\.css");
    private static final String OWN = "/io/culver/http/console/";
    private static final Map<String, Asset> ALL =
            Map.of(
                    "bootstrap.css", asset("text/css; charset=utf-8", bootstrap()),
                    "console.css", asset("text/css; charset=utf-8", OWN + "console.css"),
                    "console.js", asset("text/javascript; charset=utf-8", OWN + "console.js"),
                    "icon.svg", asset("image/svg+xml", OWN + "icon.svg"));

    private Assets() {}

    public static String link(String name) {
        return PATH
                + name
                + "?"
                + HexFormat.of().toHexDigits(Objects.requireNonNull(ALL.get(name)).hash());
    }

    /** The stylesheet for a colour such as {@code #1f5c73}. */
    public static String linkOfColour(String colour) {
        return PATH + "colour-" + colour.substring(1) + ".css";
    }

    public static Optional<Response> at(String path) {
        Matcher colour = COLOUR.matcher(path);
        if (colour.matches()) {
            return Optional.of(
                    Response.of(200, "text/css", Colour.stylesheet(colour.group(1)))
                            .with("Cache-Control", "max-age=86400"));
        }
        return Optional.of(path)
                .filter(it -> it.startsWith(PATH))
                .map(it -> ALL.get(it.substring(PATH.length())))
                .map(Asset::response);
    }

    private static String bootstrap() {
        String version =
                new String(
                                read("/META-INF/maven/org.webjars/bootstrap/pom.properties"),
                                StandardCharsets.UTF_8)
                        .replaceFirst("(?s).*\\bversion=(\\S+).*", "$1");
        return "/META-INF/resources/webjars/bootstrap/" + version + "/css/bootstrap.min.css";
    }

    private static Asset asset(String type, String resource) {
        byte[] octets = read(resource);
        return new Asset(
                Response.of(200, type, octets).with("Cache-Control", "max-age=86400"),
                Arrays.hashCode(octets));
    }

    private static byte[] read(String resource) {
        try (InputStream file = Assets.class.getResourceAsStream(resource)) {
            return Objects.requireNonNull(file, resource).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
