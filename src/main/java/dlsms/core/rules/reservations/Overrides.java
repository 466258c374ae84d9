package dlsms.core.rules.reservations;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Seat;
import dlsms.core.model.SeriesPreview;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.OpeningPeriods;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.SeatRequest;
import dlsms.core.rules.eligibility.Eligibility;
import java.util.List;
import java.util.Optional;

/** Finds what staff override with a request, so that a preview can warn them. */
final class Overrides {

    private Overrides() {}

    /** Returns why a student could not have made a request that the actor can make. */
    static List<Outcome.Rejected> of(RuleContext context, Seat seat, SeatRequest request) {
        if (!context.actor().isStaff()) {
            return List.of();
        }
        var asStudent = new RuleContext(context.state(), new Actor(request.user(), Role.STUDENT, ""), context.now());
        return Eligibility.listRefusals(asStudent, seat, request);
    }

    static Optional<SeriesPreview.DayHours> hoursThatDoNotFit(Calendar calendar, Slot period) {
        return OpeningPeriods.firstMisfitDay(calendar, period)
                .map(day -> new SeriesPreview.DayHours(
                        calendar.openSpans(day),
                        calendar.specialDay(day).map(SpecialDay::reason).orElse("")));
    }
}
