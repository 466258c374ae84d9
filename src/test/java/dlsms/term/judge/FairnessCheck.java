package dlsms.term.judge;

import dlsms.core.model.Cause;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.SeatRequirements;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.UserId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks {@link Promise#EQUAL_CHANCES} in the daily draw. Each party's wins are compared with those of the parties that
 * entered the same draws for the same period and kind of seat.
 */
public final class FairnessCheck {

    /** The standard deviations that chance explains. More occur less than once in a million comparisons. */
    private static final double DEVIATIONS_MAX = 5;

    private final Observations observations;
    private final SortedMap<String, Share> shares = new TreeMap<>();

    /** A party's results in the draws that not all of its rivals won or lost. */
    public record Share(
            UserId user, boolean needsAccessibleDesk, int draws, int wins, double expectedWins, double variance) {

        Share plus(boolean hasWon, double chance) {
            return new Share(
                    user,
                    needsAccessibleDesk,
                    draws + 1,
                    wins + (hasWon ? 1 : 0),
                    expectedWins + chance,
                    variance + chance * (1 - chance));
        }
    }

    FairnessCheck(Observations seen) {
        this.observations = seen;
    }

    public Collection<Share> all() {
        return shares.values();
    }

    void check(Step step) {
        if (step.command() instanceof DrawCommand.ServeDraw) {
            List<Step.Change<DrawEntry>> results = step.changes(DrawEntry.class).stream()
                    .filter(change -> change.cause() == Cause.DRAW_WON || change.cause() == Cause.DRAW_LOST)
                    .filter(change -> isComparable(step, change))
                    .toList();
            results.stream()
                    .collect(Collectors.groupingBy(
                            change -> competitionKey(change.record().criteria()), TreeMap::new, Collectors.toList()))
                    .values()
                    .forEach(this::compare);
            checkRooms(step);
        }
    }

    /** Entries are comparable if they accept the whole branch, and a seat that they could use was in the draw. */
    private boolean isComparable(Step step, Step.Change<DrawEntry> change) {
        SeatCriteria wish = change.record().criteria();
        SeatPreference only = wish.preferences().getFirst();
        var needs = new SeatRequirements(only.features(), wish.party().people(), true);
        boolean isNarrow = wish.preferences().size() > 1
                || !only.place().area().isEmpty()
                || only.features().contains(Seat.POWER);
        return !observations.excuses(Exemption.NARROW_ENTRY, isNarrow)
                && !observations.excuses(
                        Exemption.LIMITED_ENTRANT, change.cause() != Cause.DRAW_WON && isLimited(wish, needs))
                && !observations.excuses(
                        Exemption.NOTHING_TO_WIN,
                        step.changes(Reservation.class).stream()
                                .noneMatch(won -> won.record().slot().overlaps(wish.slot())
                                        && needs.areMetBy(
                                                observations.seat(won.record().seat()))));
    }

    /** Returns whether the user's own limits exclude a seat that would fit. */
    private boolean isLimited(SeatCriteria wish, SeatRequirements needs) {
        Scope place = wish.preferences().getFirst().place();
        return observations.state.seats().stream()
                .filter(seat -> place.contains(seat)
                        && needs.areMetBy(seat)
                        && observations.isFree(wish.user(), seat, wish.slot()))
                .map(seat -> new LibraryCommand.Reserve(wish.user(), seat.id(), wish.slot(), false, wish.party()))
                .anyMatch(reserve -> observations.dryRun(wish.user(), reserve) instanceof Outcome.Rejected why
                        && why.limit().isPresent());
    }

    private String competitionKey(SeatCriteria wish) {
        return wish.slot() + " " + wish.party().people() + " "
                + observations.accountDetails(wish.user()).groups().names();
    }

    private static SortedSet<UserId> party(SeatCriteria wish) {
        var party = new TreeSet<>(List.of(wish.user()));
        wish.party().guests().forEach(guest -> party.add(guest.user()));
        return party;
    }

    private void compare(List<Step.Change<DrawEntry>> rivals) {
        Map<String, List<Step.Change<DrawEntry>>> parties = rivals.stream()
                .collect(Collectors.groupingBy(
                        change -> party(change.record().criteria()).toString(), TreeMap::new, Collectors.toList()));
        List<List<Step.Change<DrawEntry>>> others = parties.values().stream()
                .filter(entries -> !needsAccessibleDesk(entries))
                .toList();
        double chance = (double) others.stream().filter(FairnessCheck::hasWon).count() / others.size();
        if (chance > 0 && chance < 1) {
            parties.forEach((party, entries) -> {
                boolean needs = needsAccessibleDesk(entries);
                var none = new Share(entries.getFirst().record().user(), needs, 0, 0, 0, 0);
                shares.put(
                        party + needs, shares.getOrDefault(party + needs, none).plus(hasWon(entries), chance));
            });
        }
    }

    private static boolean hasWon(List<Step.Change<DrawEntry>> entries) {
        return entries.stream().anyMatch(change -> change.cause() == Cause.DRAW_WON);
    }

    private static boolean needsAccessibleDesk(List<Step.Change<DrawEntry>> entries) {
        return entries.getFirst()
                .record()
                .criteria()
                .preferences()
                .getFirst()
                .features()
                .contains(SeatFeature.ACCESSIBLE.fieldName());
    }

    private void checkRooms(Step step) {
        List<Reservation> rooms = step.changes(Reservation.class).stream()
                .map(Step.Change::record)
                .filter(room -> !room.party().guests().isEmpty())
                .toList();
        for (Reservation one : rooms) {
            if (isLinkedByGuests(one.user(), one, rooms, rooms.size())) {
                observations.report(
                        Promise.EQUAL_CHANCES,
                        "one party wins two rooms for the same time",
                        one.user(),
                        "reservation " + one.id());
            }
        }
    }

    /** Returns whether the room's guests include the user, or have rooms at that time whose guests do. */
    private static boolean isLinkedByGuests(UserId user, Reservation room, List<Reservation> rooms, int stepsMax) {
        return room.party().findGuest(user).isPresent()
                || stepsMax > 0
                        && rooms.stream()
                                .filter(next -> next.slot().overlaps(room.slot())
                                        && room.party().findGuest(next.user()).isPresent())
                                .anyMatch(next -> isLinkedByGuests(user, next, rooms, stepsMax - 1));
    }

    void finish() {
        for (Share share : shares.values()) {
            double excess = (share.wins() - share.expectedWins()) / Math.sqrt(share.variance() + 1);
            if (excess < -DEVIATIONS_MAX || excess > DEVIATIONS_MAX && !share.needsAccessibleDesk()) {
                observations.report(
                        Promise.EQUAL_CHANCES,
                        share.needsAccessibleDesk()
                                ? "needing an accessible desk lowers the share of wins"
                                : "equal entries win unequally often",
                        share.user(),
                        share);
            }
        }
    }
}
