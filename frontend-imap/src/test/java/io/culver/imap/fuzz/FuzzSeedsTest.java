package io.culver.imap.fuzz;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.culver.imap.netty.FramingFuzz;
import io.culver.mime.LinkTokens;
import io.culver.testkit.fuzz.FuzzSeeds;
import io.culver.testkit.fuzz.SlowInputs;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs every target on its seeds and on mutations of them. */
@Tag("slow")
class FuzzSeedsTest {
    private static final int MUTATIONS = 300;

    /** A target, named like the folder of its seeds. */
    enum Target {
        FRAMING("framing"),
        ARGUMENTS("arguments"),
        MODIFIED_UTF7("modified-utf7"),
        MESSAGE_SETS("message-sets"),
        STRUCTURE("structure"),
        ENCODED_WORDS("encoded-words"),
        FIELDS("fields"),
        TEXTS("texts"),
        DECODING("decoding");

        private final String folder;

        Target(String folder) {
            this.folder = folder;
        }

        void run(byte[] octets) {
            switch (this) {
                case FRAMING -> FramingFuzz.fuzzerTestOneInput(octets);
                case ARGUMENTS -> ArgumentsFuzz.fuzzerTestOneInput(octets);
                case MODIFIED_UTF7 -> ModifiedUtf7Fuzz.fuzzerTestOneInput(octets);
                case MESSAGE_SETS -> MessageSetFuzz.fuzzerTestOneInput(octets);
                case STRUCTURE -> StructureFuzz.fuzzerTestOneInput(octets);
                case ENCODED_WORDS -> EncodedWordsFuzz.fuzzerTestOneInput(octets);
                case FIELDS -> FieldsFuzz.fuzzerTestOneInput(octets);
                case TEXTS -> TextsFuzz.fuzzerTestOneInput(octets);
                case DECODING -> DecodingFuzz.fuzzerTestOneInput(octets);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void holdsForSeedsAndMutations(Target target) throws IOException {
        FuzzSeeds.run(target.folder, MUTATIONS, target::run);
    }

    /** Mutations seldom stretch a single sign. */
    @ParameterizedTest
    @ValueSource(strings = {".", "-", "=", "/", "%"})
    void aRunOfOneSignInALinkCostsItsLength(String sign) {
        SlowInputs.check(
                sign.getBytes(US_ASCII),
                it -> assertFalse(LinkTokens.hide(new String(it, US_ASCII)).isEmpty()));
    }
}
