package io.culver.node.feature.past.timeline;

import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.history.PastChange;
import io.culver.node.feature.past.timeline.Burst.Cause;
import io.culver.node.feature.past.timeline.Burst.Kind;
import java.util.Optional;

/**
 * Picks the steps that an id names while a log is replayed. It sees each step once, in their order.
 */
@FunctionalInterface
interface Selection {
    boolean includes(PastChange at, Step step);

    /** Called with the burst of each step that it has included. */
    default void added(Burst burst) {}

    static Selection of(RowName name) {
        return switch (name) {
            case RowRange it when it.part().isEmpty() -> new OfOperation(it);
            case RowRange it when it.part().startsWith(RowRange.TREE) ->
                    new OfTree(it.first(), number(it.part().substring(1)));
            case RowRange it -> new OfRow(it);
            case LossId it when it.letter() == LossId.TREE -> new OfTree(it.first(), it.mailbox());
            case LossId it -> new OfLoss(it);
        };
    }

    /** Digits of an id; 0, which names nothing, if there are none or too many. */
    static long number(String digits) {
        return digits.matches("[0-9]{1,18}") ? Long.parseLong(digits) : 0;
    }

    /** All that the first operation in a range has done there. */
    final class OfOperation implements Selection {
        private final RowRange range;
        private Optional<Device> device = Optional.empty();

        OfOperation(RowRange range) {
            this.range = range;
        }

        @Override
        public boolean includes(PastChange at, Step step) {
            Device by = step.key().device();
            if (!range.contains(at.seq()) || !by.isOperation()) {
                return false;
            }
            device = device.or(() -> Optional.of(by));
            return device.orElseThrow().equals(by);
        }
    }

    /** The steps in a range that are like its first one. */
    final class OfRow implements Selection {
        private final RowRange range;
        private Optional<Burst.Key> first = Optional.empty();

        OfRow(RowRange range) {
            this.range = range;
        }

        @Override
        public boolean includes(PastChange at, Step step) {
            Burst.Key key = step.key();
            if (!range.contains(at.seq()) || !hasPart(key)) {
                return false;
            }
            if (at.seq().value() == range.first()) {
                first = Optional.of(key.ofEarlierRow());
            }
            return key.cause() != Cause.DRAFT && first.equals(Optional.of(key.ofEarlierRow()));
        }

        private boolean hasPart(Burst.Key key) {
            return key.part().equals(range.part())
                    || (key.kind() == Kind.DELETED
                            && key.cause() == Cause.USER
                            && key.narrowPart().equals(range.part()));
        }
    }

    /** One rename of a tree, or what one device has deleted in it until its top was gone. */
    final class OfTree implements Selection {
        private final long first;
        private final long top;
        private Optional<Burst.Key> began = Optional.empty();

        OfTree(long first, long top) {
            this.first = first;
            this.top = top;
        }

        @Override
        public boolean includes(PastChange at, Step step) {
            if (top == 0 || !step.key().isPlain() || !isInTree(at, step.mailbox().name())) {
                return false;
            }
            if (at.seq().value() == first && step.loses() && step.key().kind() != Kind.MOVED) {
                began = Optional.of(step.key());
                return true;
            }
            return step.deletes()
                    && began.filter(it -> it.kind() != Kind.MAILBOX_RENAMED)
                            .map(Burst.Key::device)
                            .equals(Optional.of(step.key().device()));
        }

        private boolean isInTree(PastChange at, MailboxName name) {
            return at.before()
                    .mailbox(new MailboxId(top))
                    .filter(it -> name.equals(it.name()) || name.isBelow(it.name()))
                    .isPresent();
        }
    }

    /** The steps that are like the first one, until a pause or a return. */
    final class OfLoss implements Selection {
        private final long first;
        private final long mailbox;
        private final char letter;
        private Optional<Burst> latest = Optional.empty();

        OfLoss(LossId id) {
            first = id.first();
            mailbox = id.mailbox();
            letter = id.letter();
        }

        @Override
        public boolean includes(PastChange at, Step step) {
            if (step.key().mailbox().value() != mailbox
                    || !step.loses()
                    || step.key().cause() == Cause.EMPTYING) {
                return false;
            }
            return latest.isEmpty()
                    ? at.seq().value() == first && canBegin(step.key())
                    : latest.get().continuesAt(at.time()) && areAlike(latest.get().key, step.key());
        }

        private boolean canBegin(Burst.Key key) {
            return switch (letter) {
                case LossId.EXPUNGED -> key.kind() == Kind.DELETED;
                // For version 0.4, any earlier copy in Trash made a deletion a move.
                case LossId.TRASHED -> key.kind() == Kind.MOVED || key.kind() == Kind.DELETED;
                case LossId.MAILBOX ->
                        key.kind() == Kind.MAILBOX_DELETED || key.kind() == Kind.MAILBOX_RENAMED;
                case LossId.EXPUNGED_BY_DEVICE -> key.kind() == Kind.DELETED && key.isPlain();
                case LossId.TRASHED_BY_DEVICE -> key.kind() == Kind.MOVED && key.isPlain();
                default -> false;
            };
        }

        private boolean areAlike(Burst.Key one, Burst.Key other) {
            return (letter == LossId.EXPUNGED || letter == LossId.TRASHED)
                    ? one.ofEarlierLoss().equals(other.ofEarlierLoss())
                    : one.equals(other);
        }

        @Override
        public void added(Burst burst) {
            latest = Optional.of(burst);
        }
    }
}
