package dlsms.term;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.LocalDays;
import dlsms.core.model.DayTotals;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.UnmetRequestRecorder;
import dlsms.feature.reports.DemandFigures;
import dlsms.feature.reports.RoundCounts;
import dlsms.feature.reports.UnmetDemand;
import dlsms.term.judge.Step;
import dlsms.term.judge.UnservedRequests;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Keeps the daily totals of a term as a node does, and compares their reports with the term's own counts. */
final class ReportCheck {

    /** Both sides use one zone whose clocks change in the term, because staff may change the library's zone. */
    private static final String ZONE = "Europe/Berlin";

    private static final LocalDays DAYS = LocalDays.of(Layout.zone(ZONE));

    final UnservedRequests unserved;

    private final SimulatedService service;
    private final UnmetRequestRecorder recorder;
    private final Map<String, DemandFigures> figuresByBranch = new TreeMap<>();

    ReportCheck(SimulatedService service) {
        this.service = service;
        this.unserved = new UnservedRequests(service.state(), ZoneId.of(ZONE));
        this.recorder = new UnmetRequestRecorder(service.state(), _ -> DAYS, this::recentHistory);
    }

    private List<Reservation> recentHistory(UserId user) {
        return service.pastReservationsOf(user, UnmetRequestRecorder.RECENT_RESERVATIONS_MAX);
    }

    void observe(Step step) {
        unserved.observe(step);
        recorder.totalsOf(step.events(), step.time()).forEach(this::add);
        for (LibraryEvent event : step.events()) {
            if (event instanceof NameRetentionEvent.TotalsAdded(List<DayTotals> added)) {
                added.forEach(this::add);
            }
        }
    }

    private void add(DayTotals totals) {
        figuresByBranch
                .computeIfAbsent(totals.area().branch(), _ -> new DemandFigures())
                .add(totals);
    }

    /** Returns the product's report for each area with unmet requests. */
    SortedMap<Scope, UnmetDemand> unmetDemand() {
        SortedMap<Scope, UnmetDemand> byArea = new TreeMap<>();
        figuresByBranch.forEach((branch, figures) ->
                figures.unmetDemand(_ -> DAYS).forEach(demand -> byArea.put(new Scope(branch, demand.area()), demand)));
        return byArea;
    }

    /** @throws AssertionError if a report differs from what the term has counted */
    void verify(List<Rounds.Seen> rounds) {
        Map<Scope, UnservedRequests.Figures> reported = new TreeMap<>();
        unmetDemand().forEach((area, demand) -> {
            SortedMap<String, Integer> hours = new TreeMap<>();
            demand.requestsByHour().forEach((hour, count) -> hours.put(hour.day() + " " + hour.hour(), count));
            reported.put(
                    area,
                    new UnservedRequests.Figures(demand.requests(), demand.peak(), demand.additionalSeats(), hours));
        });
        assertThat(reported).as("who got no seat").isEqualTo(unserved.figuresByArea());

        Map<Scope, RoundCounts> reportedRounds = new TreeMap<>();
        figuresByBranch.forEach((branch, figures) ->
                figures.rounds().forEach(counts -> reportedRounds.put(new Scope(branch, counts.area()), counts)));
        assertThat(reportedRounds)
                .as("was it really full")
                .isEqualTo(rounds.stream()
                        .collect(Collectors.groupingBy(
                                Rounds.Seen::area,
                                Collectors.collectingAndThen(Collectors.toList(), ReportCheck::sumOf))));
    }

    private static RoundCounts sumOf(List<Rounds.Seen> rounds) {
        return new RoundCounts(
                rounds.getFirst().area().area(),
                rounds.size(),
                rounds.stream().mapToInt(Rounds.Seen::seats).sum(),
                rounds.stream().mapToInt(Rounds.Seen::checkedIn).sum(),
                rounds.stream().mapToInt(Rounds.Seen::empty).sum(),
                rounds.stream().mapToInt(Rounds.Seen::unreserved).sum());
    }
}
