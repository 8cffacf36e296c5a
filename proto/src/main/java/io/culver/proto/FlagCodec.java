package io.culver.proto;

import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.proto.model.v1.ModelProto;
import java.util.Arrays;
import java.util.List;

/** Flags, keywords and changes of flags. */
public final class FlagCodec {
    private FlagCodec() {}

    public static ModelProto.Flags encode(Flags flags) {
        var message = ModelProto.Flags.newBuilder();
        flags.forEach(flag -> message.addNames(flag.name()));
        return message.build();
    }

    public static Flags decode(ModelProto.Flags message) {
        return message.getNamesCount() == 0
                ? Flags.NONE
                : Flags.copyOf(flags(message.getNamesList()));
    }

    public static ModelProto.FlagChange encode(FlagChange change) {
        var message = ModelProto.FlagChange.newBuilder().setFlags(encode(change.flags()));
        switch (change) {
            case FlagChange.Replace _ -> message.setKind(ModelProto.FlagChange.Kind.REPLACE);
            case FlagChange.Add _ -> message.setKind(ModelProto.FlagChange.Kind.ADD);
            case FlagChange.Remove _ -> message.setKind(ModelProto.FlagChange.Kind.REMOVE);
            case FlagChange.ReplacePermitted it ->
                    message.setKind(ModelProto.FlagChange.Kind.REPLACE_PERMITTED)
                            .setRights(it.rights().toString());
        }
        return message.build();
    }

    public static FlagChange decode(ModelProto.FlagChange message) {
        Flags flags = decode(message.getFlags());
        return switch (message.getKind()) {
            case REPLACE -> new FlagChange.Replace(flags);
            case ADD -> new FlagChange.Add(flags);
            case REMOVE -> new FlagChange.Remove(flags);
            case REPLACE_PERMITTED ->
                    new FlagChange.ReplacePermitted(flags, AclCodec.rights(message.getRights()));
            case KIND_UNSPECIFIED, UNRECOGNIZED ->
                    throw Malformed.refusal("malformed change of flags");
        };
    }

    static List<String> names(List<Flag> flags) {
        return flags.stream().map(Flag::name).toList();
    }

    static List<Flag> flags(List<String> names) {
        // No stream: a replay calls this for each message.
        Flag[] flags = new Flag[names.size()];
        Arrays.setAll(flags, i -> flag(names.get(i)));
        return List.of(flags);
    }

    static Flag flag(String name) {
        return Malformed.unless(() -> Flag.of(name), "malformed flag");
    }
}
