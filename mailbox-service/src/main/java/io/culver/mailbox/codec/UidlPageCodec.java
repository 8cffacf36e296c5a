package io.culver.mailbox.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Uidls;
import io.culver.proto.UidlsCodec;
import io.culver.proto.model.v1.ModelProto;

/** Converts the pages that keep the unique ids of POP3 from changing. */
public final class UidlPageCodec {
    private UidlPageCodec() {}

    public static Octets encode(Uidls uidls) {
        return Octets.wrap(UidlsCodec.encode(uidls).toByteArray());
    }

    /** Fails with {@code CORRUPTION} if the page is malformed. */
    public static Uidls decode(Octets page) {
        try {
            return UidlsCodec.decode(ModelProto.Uidls.parseFrom(page.asReadOnlyBuffer()));
        } catch (InvalidProtocolBufferException | MailException _) {
            throw new MailException(MailError.CORRUPTION, "The stored UIDLs are damaged");
        }
    }
}
