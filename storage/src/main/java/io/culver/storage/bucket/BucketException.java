package io.culver.storage.bucket;

/** A bucket cannot be used. The message is for operators: it names the bucket and the cause. */
public final class BucketException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final BucketFault fault;

    public BucketException(Bucket bucket, BucketFault fault) {
        this(bucket, fault, "");
    }

    /**
     * Describes a failure.
     *
     * @param detail such as the server's response
     */
    public BucketException(Bucket bucket, BucketFault fault, String detail) {
        super(
                "bucket %s %s%s"
                        .formatted(
                                bucket.name(),
                                fault.text(),
                                detail.isEmpty() ? "" : " (" + detail + ")"));
        this.fault = fault;
    }

    public BucketFault fault() {
        return fault;
    }
}
