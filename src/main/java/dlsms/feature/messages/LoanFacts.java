package dlsms.feature.messages;

import dlsms.core.seat.Allocation;
import dlsms.core.seat.LoanNews;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.Scope;
import dlsms.core.seat.state.SeatState;
import dlsms.feature.loans.ApplicationView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The additional data needed to render a loan or application notice.
 *
 * @param scope the branch, whose time zone applies
 * @param branch the branch's name in the reader's language
 */
public record LoanFacts(
        Scope scope,
        String branch,
        Optional<LoanPlace> place,
        Optional<Allocation> allocation,
        List<LoanPlace> wishes,
        Optional<ApplicationView.Rank> rank) {

    /** Reads the data from the state. Must be called on the main loop. */
    static LoanFacts of(SeatState state, LoanNews news, String language, Instant time) {
        Optional<LoanPlace> place = state.loans().place(news.place());
        Optional<Allocation> allocation = state.loans().allocation(news.allocation());
        Optional<ApplicationView> view = news.application().map(own -> ApplicationView.of(state, own, time));
        var scope = new Scope(
                place.map(LoanPlace::branch)
                        .or(() -> allocation.map(known -> known.terms().branch()))
                        .orElse(""),
                "");
        return new LoanFacts(
                scope,
                state.places().detailsOf(scope).shown(language),
                place,
                allocation,
                view.map(ApplicationView::wishes).orElse(List.of()),
                view.map(ApplicationView::rank).filter(known -> known.rank() > 0));
    }
}
