package io.culver.proto;

import io.culver.model.Version;
import io.culver.proto.log.LogText;
import io.culver.proto.model.v1.ModelProto;
import java.util.Optional;

/** Converts the versions that processes report. */
public final class VersionCodec {
    /** That of this program. */
    public static final ModelProto.Version OWN =
            ModelProto.Version.newBuilder()
                    .setNumber(Version.OWN.number())
                    .setCommit(Version.OWN.commit())
                    .build();

    private static final int LENGTH = 40;

    private VersionCodec() {}

    /** Absent if the process reported none. */
    public static Optional<Version> decode(ModelProto.Version message) {
        return Optional.of(message)
                .filter(it -> !it.getNumber().isEmpty())
                .map(it ->
                        new Version(
                                LogText.of(it.getNumber(), LENGTH),
                                LogText.of(it.getCommit(), LENGTH)));
    }
}
