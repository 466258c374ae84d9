package dlsms.feature.messages.text;

import dlsms.core.model.Allocation;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.Scope;
import dlsms.core.model.state.LibraryState;
import dlsms.feature.loans.ApplicationView;
import dlsms.feature.loans.WaitReason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The additional data needed to render a loan or application notice.
 *
 * @param scope the branch, whose time zone applies
 * @param branch the branch's name in the reader's language
 * @param area the name of the place's area in the reader's language; empty without a place
 */
public record LoanMessageData(
        Scope scope,
        String branch,
        String area,
        Optional<LoanPlace> place,
        Optional<Allocation> allocation,
        List<LoanPlace> preferences,
        Optional<ApplicationView.Rank> rank,
        Optional<WaitReason> waitReason,
        boolean awaitsKey) {

    /** Reads the data from the state. Must be called on the main loop. */
    public static LoanMessageData of(LibraryState state, LoanUpdate update, String language, Instant time) {
        Optional<LoanPlace> place = state.loans().place(update.place());
        Optional<Allocation> allocation = state.loans().allocation(update.allocation());
        Optional<ApplicationView> view = update.application().map(own -> ApplicationView.of(state, own, time));
        var scope = new Scope(
                place.map(LoanPlace::branch)
                        .or(() -> allocation.map(known -> known.terms().branch()))
                        .orElse(""),
                "");
        return new LoanMessageData(
                scope,
                state.places().detailsOf(scope).displayName(language),
                place.map(known -> state.places()
                                .detailsOf(new Scope(known.branch(), known.area()))
                                .displayName(language))
                        .orElse(""),
                place,
                allocation,
                view.map(ApplicationView::preferences).orElse(List.of()),
                view.map(ApplicationView::rank).filter(known -> known.rank() > 0),
                view.flatMap(ApplicationView::waitReason),
                update.loan().filter(state::awaitsKey).isPresent());
    }
}
