package io.culver.proto;

import io.culver.model.Uid;
import io.culver.model.Uidls;
import io.culver.proto.model.v1.ModelProto;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Converts what keeps the unique ids of POP3 from changing. */
public final class UidlsCodec {
    private UidlsCodec() {}

    public static ModelProto.Uidls encode(Uidls uidls) {
        var message = ModelProto.Uidls.newBuilder().setFormat(uidls.format());
        for (Uidls.Former it : uidls.former()) {
            message.addFormerBuilder()
                    .setUidValidity(NumberCodec.encode(it.validity()))
                    .setUidNext(NumberCodec.encode(it.next()));
        }
        new TreeMap<>(uidls.kept())
                .forEach((uid, uidl) ->
                        message.addKeptBuilder().setUid(NumberCodec.encode(uid)).setUidl(uidl));
        return message.build();
    }

    public static Uidls decode(ModelProto.Uidls message) {
        Map<Uid, String> kept = HashMap.newHashMap(message.getKeptCount());
        message.getKeptList().forEach(it -> kept.put(NumberCodec.uid(it.getUid()), it.getUidl()));
        return new Uidls(
                message.getFormerList().stream()
                        .map(it ->
                                new Uidls.Former(
                                        NumberCodec.uidValidity(it.getUidValidity()),
                                        NumberCodec.uid(it.getUidNext())))
                        .toList(),
                kept,
                message.getFormat());
    }
}
