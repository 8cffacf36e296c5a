package io.culver.http.console.frame;

import io.culver.http.web.Response;
import java.util.Optional;

/**
 * A path of the console. GET only reads.
 *
 * @param form shown again, with what was entered, if the page fails
 * @param isOpen whether it needs no login
 */
public record Route(String method, String path, Page page, Optional<Page> form, boolean isOpen) {
    /** Calls operations, and answers. */
    public interface Page {
        Response answer(Visit visit);
    }

    public static Route get(String path, Page page) {
        return new Route("GET", path, page, Optional.empty(), false);
    }

    public static Route post(String path, Page change, Page form) {
        return new Route("POST", path, change, Optional.of(form), false);
    }

    public Route orElse(Page before) {
        return new Route(method, path, page, Optional.of(before), isOpen);
    }

    public Route open() {
        return new Route(method, path, page, form, true);
    }
}
