package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.LibraryDetail;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Scope;
import dlsms.core.seat.command.SeatCommand;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The details of branches and areas in the {@link NaiveLibrary} model. */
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
                ? Optional.of(typed).filter(whole -> !library.isBelowLevelTwo())
                : library.book.branch(typed);
        if (branch.isEmpty()) {
            return Refusal.BRANCH_UNKNOWN.rejected();
        }
        var scope = new Scope(branch.get(), "");
        PlaceDetails old = ofOrNew(scope);
        var changed = new PlaceDetails(
                old.number(),
                scope,
                command.change().name().orElse(old.name()),
                command.change().floor().orElse(old.floor()),
                command.change().contact().orElse(old.contact()),
                command.change().plan().orElse(old.plan()),
                merged(LibraryDetail.values(), old.library(), command.change().library()),
                old.screensOff(),
                merged(
                        new String[] {"de", "cy"},
                        old.localNames(),
                        command.change().localNames()));
        all.remove(old);
        if (!(changed.name() + changed.floor() + changed.contact()).isEmpty()
                || !changed.plan().isEmpty()
                || !changed.library().isEmpty()
                || !changed.localNames().isEmpty()) {
            all.add(changed);
        }
        return new Outcome.Changed(changed);
    }

    Optional<PlaceDetails> of(Scope scope) {
        return NaiveLibrary.first(all, each -> each.scope().equals(scope));
    }

    private PlaceDetails ofOrNew(Scope scope) {
        int number = 1;
        while (isTaken(number)) {
            number += 1;
        }
        return of(scope).orElse(PlaceDetails.none(number, scope));
    }

    Outcome suspend(Scope area, Instant now) {
        PlaceDetails old = ofOrNew(area);
        if (areOff(old)) {
            return new Outcome.Done();
        }
        all.remove(old);
        all.add(old.with(new PlaceDetails.ScreensOff(now, Optional.empty())));
        return new Outcome.Changed(all.getLast());
    }

    Outcome resume(Scope place, Instant now) {
        all.replaceAll(each -> areOff(each) && isIn(each.scope(), place)
                ? each.with(new PlaceDetails.ScreensOff(
                        each.screensOff().orElseThrow().since(), Optional.of(now)))
                : each);
        return new Outcome.Done();
    }

    private static boolean areOff(PlaceDetails place) {
        return place.screensOff().filter(off -> off.until().isEmpty()).isPresent();
    }

    static boolean isIn(Scope area, Scope place) {
        return place.equals(area) || place.equals(new Scope(area.branch(), ""));
    }

    private static <K> SortedMap<K, String> merged(K[] all, SortedMap<K, String> old, SortedMap<K, String> change) {
        var merged = new TreeMap<K, String>();
        for (K detail : all) {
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
