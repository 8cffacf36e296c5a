package io.culver.http.console.page;

import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Visit;
import io.culver.model.MailException;
import io.culver.node.admin.group.ShowAddress;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds who has the address that a form was refused for. */
public final class TakenAddress {
    private TakenAddress() {}

    /** Empty for other failures, and unless the holder is in the caller's domains. */
    public static Optional<ShowAddress.Holders> holders(Visit visit, Failure failure) {
        if (!failure.key().endsWith(".already-exists")
                || !visit.request().path().matches("/(accounts?|manage|groups)/.*")) {
            return Optional.empty();
        }
        try {
            return Stream.of("alias", "newName", "address", "name")
                    .flatMap(field ->
                            visit
                                    .form()
                                    .typed(field, text -> TypedAddress.completed(visit, text))
                                    .stream())
                    .findFirst()
                    .map(address -> visit.run(new ShowAddress(address)));
        } catch (MailException | Failure.Refusal | StatusRuntimeException _) {
            return Optional.empty(); // the general text stays
        }
    }
}
