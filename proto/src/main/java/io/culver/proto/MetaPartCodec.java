package io.culver.proto;

import io.culver.model.MetaPart;
import io.culver.proto.mailbox.v1.DescribeRequest;
import io.culver.proto.model.v1.ModelProto.MessageMeta.Part;
import java.util.Set;
import java.util.stream.Collectors;

/** The parts of a message's metadata that a request names. */
public final class MetaPartCodec {
    private MetaPartCodec() {}

    /** Adds the parts to a request. A text is not requested beside its part, which is enough. */
    public static void encode(Set<MetaPart> parts, DescribeRequest.Builder request) {
        for (MetaPart part : parts) {
            switch (part) {
                case ENVELOPE -> request.addParts(Part.ENVELOPE);
                case STRUCTURE -> request.addParts(Part.STRUCTURE);
                case HEADER -> request.addParts(Part.HEADER);
                case LISTED_FIELDS -> {
                    if (!parts.contains(MetaPart.HEADER)) {
                        request.addParts(Part.HEADER).setListedFieldsSuffice(true);
                    }
                }
                case PREVIEW -> request.addParts(Part.PREVIEW);
                case ENVELOPE_TEXT -> encodeText(parts, MetaPart.ENVELOPE, Part.ENVELOPE, request);
                case STRUCTURE_TEXT ->
                        encodeText(parts, MetaPart.STRUCTURE, Part.STRUCTURE, request);
            }
        }
    }

    private static void encodeText(
            Set<MetaPart> parts, MetaPart whole, Part part, DescribeRequest.Builder request) {
        if (!parts.contains(whole)) {
            request.addParts(part).addTexts(part);
        }
    }

    public static Set<MetaPart> decode(DescribeRequest request) {

        return request.getPartsList().stream()
                .map(part -> decode(part, request))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static MetaPart decode(Part part, DescribeRequest request) {
        boolean isText = request.getTextsList().contains(part);
        return switch (part) {
            case ENVELOPE -> isText ? MetaPart.ENVELOPE_TEXT : MetaPart.ENVELOPE;
            case STRUCTURE -> isText ? MetaPart.STRUCTURE_TEXT : MetaPart.STRUCTURE;
            case HEADER ->
                    request.getListedFieldsSuffice() ? MetaPart.LISTED_FIELDS : MetaPart.HEADER;
            case PREVIEW -> MetaPart.PREVIEW;
            case PART_UNSPECIFIED, UNRECOGNIZED -> throw Malformed.refusal("malformed part");
        };
    }
}
