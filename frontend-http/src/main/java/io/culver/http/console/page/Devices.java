package io.culver.http.console.page;

import io.culver.node.admin.login.Device;
import io.culver.node.feature.past.ChangeAuthor;
import io.culver.node.feature.past.ListActivity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The programs that use an account. */
public final class Devices {
    /** A program as the logins know it, as the changes do, or as both. */
    public record Entry(Optional<Device> logins, Optional<ListActivity.Device> changes) {}

    private Devices() {}

    /** Those with the latest changes first. */
    static List<Entry> join(List<Device> logins, List<ListActivity.Device> activity) {
        List<Device> rest = new ArrayList<>(logins);
        List<Entry> entries = new ArrayList<>();
        for (ListActivity.Device changes : activity) {
            ChangeAuthor by = changes.by();
            if (by.kind() == ChangeAuthor.Kind.LOGIN) {
                Optional<Device> same =
                        find(rest, by, it -> by.program().orElse("").equals(it.program()))
                                .or(() -> find(rest, by, Devices::hasNamedItselfLater));
                same.ifPresent(rest::remove);
                entries.add(new Entry(same, Optional.of(changes)));
            }
        }
        rest.forEach(it -> entries.add(new Entry(Optional.of(it), Optional.empty())));
        return entries;
    }

    private static Optional<Device> find(
            List<Device> logins, ChangeAuthor by, Predicate<Device> fits) {
        return logins.stream()
                .filter(it -> !by.guest() && by.credential().equals(Optional.of(it.credential())))
                .filter(fits)
                .findFirst();
    }

    /** Thunderbird sends its name only after the login. An app password is one device's own. */
    private static boolean hasNamedItselfLater(Device device) {
        return device.program().isEmpty() && device.appPassword().isPresent();
    }
}
