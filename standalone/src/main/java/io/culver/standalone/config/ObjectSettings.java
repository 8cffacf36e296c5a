package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.time.Duration;

/** Old mail in object storage. */
@Singleton
public record ObjectSettings(
        FirstBucketSettings first,
        SecondBucketSettings second,
        @Property(name = "culver.objects.delete-rows") boolean deleteRows,
        @Property(name = "culver.objects.single-copy") boolean singleCopy,
        @Property(name = "culver.objects.keys") String keys,
        @Property(name = "culver.objects.mebibytes-per-second") int mebibytesPerSecond,
        @Property(name = "culver.objects.early-kibibytes") int earlyKibibytes,
        @Property(name = "culver.objects.after") Duration after,
        @Property(name = "culver.objects.settle") Duration settle,
        @Property(name = "culver.objects.delete-after") Duration deleteAfter,
        @Property(name = "culver.objects.abandon") Duration abandon,
        @Property(name = "culver.objects.keep") Duration keep,
        @Property(name = "culver.objects.audit") Duration audit,
        @Property(name = "culver.objects.round") Duration round) {}
