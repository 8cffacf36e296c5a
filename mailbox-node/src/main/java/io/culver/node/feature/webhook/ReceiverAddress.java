package io.culver.node.feature.webhook;

import io.culver.node.feature.webhook.feed.EventLimits;
import io.culver.node.frame.api.TextValue;
import java.net.URI;
import java.net.URISyntaxException;

/** The URL that gets the events of a receiver. */
public record ReceiverAddress(String value) implements TextValue {
    private static final int HIGHEST_PORT = 65_535;

    public ReceiverAddress {
        if (value.length() > EventLimits.ADDRESS_LENGTH) {
            throw new IllegalArgumentException(
                    "longer than %s characters".formatted(EventLimits.ADDRESS_LENGTH));
        }
        URI uri;
        try {
            uri = new URI(value);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("not a URL: " + e.getReason(), e);
        }
        boolean isHttp = value.startsWith("https://") || value.startsWith("http://");
        if (!isHttp
                || uri.getHost() == null
                || uri.getPort() == 0
                || uri.getPort() > HIGHEST_PORT) {
            throw new IllegalArgumentException(
                    "give a URL such as https://panel.example.org/mail-events");
        }
        if (uri.getRawUserInfo() != null || uri.getRawFragment() != null) {
            throw new IllegalArgumentException(
                    "the URL must have neither a user nor a fragment; calls are signed");
        }
    }

    URI uri() {
        return URI.create(URI.create(value).toASCIIString());
    }

    @Override
    public String toString() {
        return value;
    }
}
