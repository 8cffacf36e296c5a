package io.culver.imap.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.mime.AddressList;
import io.culver.mime.BaseSubject;
import io.culver.mime.CaseFolding;
import io.culver.mime.EncodedWords;
import io.culver.mime.HeaderBlock;
import io.culver.mime.HeaderField;
import io.culver.mime.MessageIds;
import io.culver.mime.MimeValue;
import io.culver.mime.SentDate;
import io.culver.mime.UnicodeCasemap;
import io.culver.model.Address;
import io.culver.model.PortableAddresses;
import io.culver.model.RawText;
import java.util.List;

/** Any value can be read as each kind of field, and folded. RFC 5322 §3 */
public final class FieldsFuzz {
    private FieldsFuzz() {}

    /** Called by Jazzer. */
    public static void fuzzerTestOneInput(byte[] octets) {
        var value = RawText.of(octets);
        var header = new HeaderBlock(List.of(new HeaderField("To", value)));
        for (Address address : AddressList.of(header, "To")) {
            if (address instanceof Address.Mailbox it) {
                var _ = AddressList.specOf(it);
            }
        }
        var _ = SentDate.moment(value);
        var _ = MessageIds.all(value);
        var _ = MimeValue.parse(value);
        var _ = UnicodeCasemap.key(BaseSubject.of(value).text());
        var _ = CaseFolding.fold(EncodedWords.decode(value));
        var _ = PortableAddresses.inField("To: " + new String(octets, UTF_8));
    }
}
