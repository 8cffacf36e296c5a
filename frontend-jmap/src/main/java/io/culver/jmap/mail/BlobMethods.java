package io.culver.jmap.mail;

import io.culver.imap.store.AccountEmails;
import io.culver.jmap.compose.ImportedMessage;
import io.culver.jmap.core.Given;
import io.culver.jmap.core.MethodError;
import io.culver.jmap.core.RequestRooms;
import io.culver.jmap.core.SetCall;
import io.culver.jmap.message.Blobs;
import io.culver.jmap.message.EmailProperties;
import io.culver.jmap.message.ReadEmail;
import io.culver.model.MailError;
import io.culver.model.email.Piecewise;
import io.culver.model.email.SetError;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code Blob/copy} and {@code Email/parse}. */
public final class BlobMethods {
    private static final int PIECE = 256 << 10;

    private BlobMethods() {}

    /** The same call, for the account that it copies from. */
    static MailCall source(MailCall call) {
        Given id = call.arguments().get("fromAccountId");
        AccountEmails account = call.request().account(id, "fromAccountNotFound");
        var from = new MailCall(call.arguments(), account, call.request());
        MethodError.naming(Map.of(MailError.NO_SUCH_ACCOUNT, "fromAccountNotFound"), from::state);
        return from;
    }

    private static List<String> ids(MailCall call) {
        return MailCall.bounded(call.arguments().get("blobIds").list()).stream()
                .map(Given::id)
                .distinct()
                .toList();
    }

    /** RFC 8620 §6.3 */
    public static JsonNode copy(MailCall call) {
        call.allowChange("fromAccountId accountId blobIds");
        AccountEmails from = source(call).account();
        Blobs blobs = call.request().blobs();
        ObjectNode response =
                call.response()
                        .put("fromAccountId", call.arguments().get("fromAccountId").text())
                        .putNull("copied")
                        .putNull("notCopied");
        for (String id : ids(call)) {
            Optional<SetError> refusal =
                    SetCall.attempt(() -> {
                        String copy = upload(blobs, from, id);
                        response.withObjectProperty("copied").put(id, copy);
                    });
            refusal.ifPresent(
                    error -> response.withObjectProperty("notCopied").set(id, SetCall.json(error)));
        }
        return response;
    }

    /** Stores a blob again as an upload of the user, and returns the new id. */
    private static String upload(Blobs blobs, AccountEmails from, String id) {
        InputStream blob = blobs.find(from, id).orElseThrow(SetError::notFound).get();
        return blobs.upload(blob::transferTo);
    }

    /** RFC 8621 §4.9 */
    static JsonNode parse(MailCall call) {
        call.arguments().allow("accountId blobIds properties " + EmailProperties.ARGUMENTS);
        var properties = new EmailProperties(call.arguments(), false, call.room());
        ObjectNode response =
                call.response().putNull("parsed").putNull("notParsable").putNull("notFound");
        for (String id : ids(call)) {
            Optional<Supplier<InputStream>> blob = call.request().blobs().find(call.account(), id);
            if (blob.isEmpty() || !new ImportedMessage(blob.get()).isMessage()) {
                response.withArrayProperty(blob.isEmpty() ? "notFound" : "notParsable").add(id);
            } else {
                ObjectNode email = parsed(id, blob.get(), properties, call.room());
                response.withObjectProperty("parsed").set(id, email);
            }
        }
        return response;
    }

    /** The message counts against the room only until its properties are made. */
    private static ObjectNode parsed(
            String id,
            Supplier<InputStream> blob,
            EmailProperties properties,
            RequestRooms.Room room) {
        return room.keep(() -> properties.of(new ReadEmail(id, whole(blob.get(), room))));
    }

    private static byte[] whole(InputStream blob, RequestRooms.Room room) {
        return Blobs.read(
                new Piecewise(_ -> {
                    byte[] piece = Blobs.read(blob, PIECE);
                    room.take(piece.length);
                    return piece;
                }),
                Integer.MAX_VALUE);
    }
}
