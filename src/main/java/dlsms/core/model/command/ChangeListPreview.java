package dlsms.core.model.command;

import dlsms.core.hours.OpenSpan;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeriesPreview;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * What would become of each change in a {@link ChangeReservations}.
 *
 * @param events the events of the allowed changes
 * @param now the time of the preview
 */
public record ChangeListPreview(List<Item> items, List<LibraryEvent> events, Instant now) {

    /** The result of one change. */
    public sealed interface Item {
        ChangeReservations.Change change();

        /** Returns the reservation before the change, unless it is unknown. */
        Optional<Reservation> current();
    }

    public record Refused(ChangeReservations.Change change, Optional<Reservation> current, Outcome.Rejected refusal)
            implements Item {}

    /**
     * @param after the changed reservation, or the one that replaces it
     * @param overridden the refusals that the user would get, but staff don't
     * @param dayHours present if the new period doesn't fit the opening hours
     * @param closingTime present if the place is open at the start of the new period, and closes before its end
     */
    public record Allowed(
            ChangeReservations.Change change,
            Reservation before,
            Reservation after,
            List<Outcome.Rejected> overridden,
            Optional<SeriesPreview.DayHours> dayHours,
            Optional<Instant> closingTime)
            implements Item {

        @Override
        public Optional<Reservation> current() {
            return Optional.of(before);
        }
    }

    public List<Allowed> allowed() {
        return items.stream()
                .filter(Allowed.class::isInstance)
                .map(Allowed.class::cast)
                .toList();
    }

    /** Refuses a command whose token isn't this preview's, or that has no token and a refused change. */
    public Optional<Outcome.Rejected> check(String previewToken) {
        if (!previewToken.isEmpty()) {
            return previewToken.equals(token()) ? Optional.empty() : Optional.of(Refusal.PREVIEW_OUTDATED.rejected());
        }
        for (int i = 0; i < items.size(); i++) {
            if (items.get(i) instanceof Refused refused) {
                return Optional.of(refused.refusal().withItem(i + 1));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns a hash of what is reported about the allowed changes. It omits what differs a moment later without
     * anybody's doing: the numbers of new reservations, and times that depend on the clock.
     */
    public String token() {
        var hash = new StableHash();
        for (Allowed each : allowed()) {
            hash.add(each.before().number()).add(kindOf(each.change()));
            addState(hash, each.before(), Instant.EPOCH);
            addState(hash, each.after(), now);
            for (Outcome.Rejected rule : each.overridden()) {
                hash.add(rule.refusal().name())
                        .add(rule.limit().map(Refusal.Limit::max).orElse(-1L))
                        .add(rule.setting().map(Refusal.Setting::value).orElse(""));
            }
            each.dayHours()
                    .ifPresent(hours -> hash.add(OpenSpan.format(hours.open())).add(hours.reason()));
        }
        return HexFormat.of().toHexDigits(hash.value());
    }

    private static String kindOf(ChangeReservations.Change change) {
        return switch (change) {
            case ChangeReservations.Cancel _ -> "cancel";
            case ChangeReservations.CheckIn _ -> "check in";
            case ChangeReservations.StepAway _ -> "step away";
            case ChangeReservations.CheckOut _ -> "check out";
            case ChangeReservations.Undo _ -> "undo";
            case ChangeReservations.WithdrawNoShow _ -> "withdraw";
            case ChangeReservations.Edit _ -> "edit";
        };
    }

    /** @param since only later times are added */
    private static void addState(StableHash hash, Reservation reservation, Instant since) {
        hash.add(reservation.status().name())
                .add(reservation.isAway())
                .add(reservation.seat().value());
        for (Instant time :
                List.of(reservation.slot().start(), reservation.slot().end())) {
            hash.add(time.isAfter(since) ? Micros.of(time) : 0);
        }
    }
}
