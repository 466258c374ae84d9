package dlsms.core.notification;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.User;
import dlsms.core.model.value.NoticeId;
import java.util.Optional;

/** Derives the notices about an account's password, end, block and suspension. */
final class AccountNotices {

    private AccountNotices() {}

    static Optional<PersonalNotice> of(OutboxEntry entry, LibraryEvent.Changed changed, User after, NoticeId id) {
        boolean wasBlocked = changed.before()
                .filter(before -> before instanceof User user && user.details().isBlocked())
                .isPresent();
        Optional<PersonalNotice.Kind> kind = switch (changed.cause()) {
            case PASSWORD_SET ->
                entry.actor().user().equals(after.id())
                        ? Optional.empty()
                        : Optional.of(PersonalNotice.Kind.PASSWORD_SET);
            case ACCOUNT_ENDS -> Optional.of(PersonalNotice.Kind.ACCOUNT_ENDS);
            case USER_CHANGED, ACCOUNT_DATES_CONVERTED, NO_SHOW_FORGIVEN -> {
                if (wasBlocked != after.details().isBlocked()) {
                    yield Optional.of(wasBlocked ? PersonalNotice.Kind.UNBLOCKED : PersonalNotice.Kind.BLOCKED);
                }
                if (wasBlocked && hasBlockChanged((User) changed.before().orElseThrow(), after)) {
                    yield Optional.of(PersonalNotice.Kind.BLOCKED);
                }
                yield liftsSuspension(entry, changed)
                        ? Optional.of(PersonalNotice.Kind.PAUSE_LIFTED)
                        : Optional.empty();
            }
            default -> Optional.empty();
        };
        return kind.map(noticeKind -> new PersonalNotice(
                id,
                after.id(),
                noticeKind,
                entry.stamp(),
                Optional.empty(),
                Optional.empty(),
                switch (noticeKind) {
                    case ACCOUNT_ENDS -> after.lifecycle().expiresAt();
                    case BLOCKED -> after.details().blockEnd();
                    default -> Optional.empty();
                },
                Optional.empty(),
                entry.actor().reason(),
                Optional.empty(),
                Optional.empty()));
    }

    /** Returns whether a blocked user's block has another end, or staff have added theirs to that of an import. */
    private static boolean hasBlockChanged(User before, User after) {
        return !before.details().blockEnd().equals(after.details().blockEnd())
                || !before.details().isBlockedByStaff() && after.details().isBlockedByStaff();
    }

    /** Returns whether the change ends a suspension early, so that the user can reserve again. */
    private static boolean liftsSuspension(OutboxEntry entry, LibraryEvent.Changed changed) {
        AccountDetails before = ((User) changed.before().orElseThrow()).details();
        AccountDetails after = ((User) changed.record()).details();
        return !after.isBlocked()
                && before.penalties().stream()
                        .anyMatch(each -> each.activeSuspensionEnd(entry.stamp())
                                        .isPresent()
                                && after.penalties(each.place()).pausedUntil().isEmpty());
    }
}
