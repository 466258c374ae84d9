package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Scope;
import dlsms.core.seat.TermsOfUse;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The terms of use in the {@link NaiveLibrary} model. */
final class NaiveTerms {

    private final NaiveLibrary library;
    private final Set<UserId> agreed = new HashSet<>();
    private int version;
    private boolean areSet;

    NaiveTerms(NaiveLibrary library) {
        this.library = library;
    }

    Outcome set(Actor actor, PrivacyCommand.SetTerms command) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        boolean keepsVersion = areSet && command.correction();
        areSet = !(command.text() + command.url()).isEmpty();
        if (areSet && !keepsVersion) {
            version += 1;
            agreed.clear();
        }
        var terms = new TermsOfUse(version, command.text(), command.url());
        return library.places.change(actor, new SeatCommand.ChangePlace(Scope.ALL, terms.change()));
    }

    Outcome accept(Actor actor, Instant now, PrivacyCommand.AcceptTerms command) {
        if (!areSet || command.version() != version) {
            return Refusal.TERMS_CHANGED.rejected();
        }
        if (library.user(actor.user()).filter(user -> !user.isErased()).isEmpty()) {
            return Refusal.ACCOUNT_UNKNOWN.rejected();
        }
        agreed.add(actor.user());
        return new NaiveAccounts(library).privacy(actor, now, command);
    }

    boolean refuses(Actor actor, SeatCommand command) {
        agreed.removeIf(id -> library.user(id).filter(user -> !user.isErased()).isEmpty());
        Optional<UserId> asker = switch (command) {
            case SeatCommand.Reserve each -> Optional.of(each.user());
            case SeatCommand.ReserveSeveral each -> Optional.of(each.user());
            case SeatCommand.SitDown each -> Optional.of(each.user());
            case SeatCommand.JoinWaitlist each -> Optional.of(each.user());
            case PartyCommand.AnswerInvitation each when each.accepted() -> Optional.of(each.guest());
            default -> Optional.empty();
        };
        return areSet
                && !actor.staff()
                && !agreed.contains(actor.user())
                && asker.filter(actor.user()::equals).flatMap(library::user).isPresent();
    }
}
