package io.culver.standalone.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.RequestRooms;
import io.culver.jmap.message.EmailProperties;
import io.culver.jmap.message.ReadEmail;
import io.culver.model.AccountId;
import java.util.UUID;

/** Any message has all properties of an email. RFC 8621 §4.1 */
public final class EmailPropertiesFuzz {
    private EmailPropertiesFuzz() {}

    /** Called by Jazzer. */
    public static void fuzzerTestOneInput(byte[] octets) {
        byte[] arguments =
"""
{"fetchAllBodyValues": true, "properties": ["headers", "subject", "bodyStructure",
"bodyValues", "header:To:asGroupedAddresses", "sentAt", "references",
"header:List-Post:asURLs"]}
"""
                        .getBytes(UTF_8);
        try (RequestRooms.Room room = new RequestRooms().enter(new AccountId(new UUID(0, 0)))) {
            var _ =
                    new EmailProperties(new Given("arguments", Ijson.read(arguments)), false, room)
                            .of(new ReadEmail("a", octets));
        }
    }
}
