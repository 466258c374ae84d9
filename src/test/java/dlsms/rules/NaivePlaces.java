package dlsms.rules;

import dlsms.seat.Actor;
import dlsms.seat.Level;
import dlsms.seat.LibraryDetail;
import dlsms.seat.Outcome;
import dlsms.seat.PlaceDetails;
import dlsms.seat.Refusal;
import dlsms.seat.Scope;
import dlsms.seat.SeatCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What is said of the branches of a {@link NaiveLibrary}. */
final class NaivePlaces {

    private final NaiveLibrary library;
    private final List<PlaceDetails> all = new ArrayList<>();

    NaivePlaces(NaiveLibrary library) {
        this.library = library;
    }

    Outcome change(Actor actor, SeatCommand.ChangePlace command) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        String typed = command.scope().branch();
        Optional<String> branch = typed.isEmpty()
                ? Optional.of(typed).filter(whole -> library.level == Level.TWO)
                : library.rules.branch(typed);
        if (branch.isEmpty()) {
            return Refusal.BRANCH_UNKNOWN.rejected();
        }
        var scope = new Scope(branch.get(), "");
        Optional<PlaceDetails> before =
                NaiveLibrary.first(all, each -> each.scope().equals(scope));
        int number = 1;
        while (before.isEmpty() && isTaken(number)) {
            number += 1;
        }
        PlaceDetails old = before.orElse(PlaceDetails.none(number, scope));
        var changed = new PlaceDetails(
                old.number(),
                scope,
                command.change().name().orElse(old.name()),
                command.change().floor().orElse(old.floor()),
                command.change().contact().orElse(old.contact()),
                command.change().plan().orElse(old.plan()),
                merged(old.library(), command.change().library()),
                Optional.empty());
        before.ifPresent(all::remove);
        if (!(changed.name() + changed.floor() + changed.contact()).isEmpty()
                || !changed.plan().isEmpty()
                || !changed.library().isEmpty()) {
            all.add(changed);
        }
        return new Outcome.Changed(changed);
    }

    private static SortedMap<LibraryDetail, String> merged(
            SortedMap<LibraryDetail, String> old, SortedMap<LibraryDetail, String> change) {
        var merged = new TreeMap<LibraryDetail, String>();
        for (LibraryDetail detail : LibraryDetail.values()) {
            String value = change.getOrDefault(detail, old.getOrDefault(detail, ""));
            if (!value.isEmpty()) {
                merged.put(detail, value);
            }
        }
        return merged;
    }

    private boolean isTaken(int number) {
        return all.stream().anyMatch(each -> each.number() == number);
    }
}
