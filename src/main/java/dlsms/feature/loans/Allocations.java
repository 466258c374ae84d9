package dlsms.feature.loans;

import dlsms.core.lot.Ticket;
import dlsms.core.model.Actor;
import dlsms.core.model.Allocation;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.Application;
import dlsms.core.model.DrawProgress;
import dlsms.core.model.Refusal;
import dlsms.core.model.User;
import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.TypedText;
import dlsms.core.model.value.UserId;
import dlsms.feature.settings.ChangePreview;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The service layer for allocations. Thread-safe.
 *
 * <p>The node that receives an application generates the ticket's code. The rules have no random numbers, and a code
 * gives no advantage before the public number exists.
 */
public final class Allocations {

    private static final Logger LOG = LoggerFactory.getLogger(Allocations.class);

    /**
     * The maximum length of a draw's public number as staff enter it: enough to paste a complete response of the drand
     * randomness service.
     */
    private static final int NUMBER_CHARS_MAX = 2_000;

    private final Gateway gateway;
    private final SecureRandom random = new SecureRandom();
    private final DrawRecords draws = new DrawRecords();

    public Allocations(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * Selects the applications to list.
     *
     * @param afterRank the rank after which the list begins
     */
    public record Query(
            int allocation, Optional<Application.Status> status, String searchText, int afterRank, int max) {}

    /** The draw's current public number, as entered so far by each staff member. */
    public record NumberEntryList(boolean drawn, List<EnteredNumber> entries) {}

    /** @param number the entered number; empty unless the caller made the entry */
    public record EnteredNumber(String name, Instant time, String number) {}

    public AllocationView announce(Call call, AllocationTerms terms, boolean cancelReservations) {
        return changeAllocation(call, new AllocationCommand.Announce(resolve(call, terms), cancelReservations));
    }

    /** Previews the effect of {@link #announce} on reservations. */
    ChangePreview preview(Call call, AllocationTerms terms) {
        return ChangePreview.of(gateway, call, new AllocationCommand.Announce(resolve(call, terms), true));
    }

    /** Validates the terms, and returns them with the stored spelling of their branch. */
    private AllocationTerms resolve(Call call, AllocationTerms terms) {
        LoanInputs.validate(terms);
        String branch = gateway.read(call, state -> state.places().findBranch(terms.branch()))
                .orElseThrow(() -> new FailureException(Refusal.BRANCH_UNKNOWN));
        return terms.withBranch(branch);
    }

    public AllocationView setPlaceExcluded(Call call, int allocation, int place, boolean isExcluded) {
        return changeAllocation(call, new AllocationCommand.TakeOut(allocation, place, isExcluded));
    }

    public AllocationView cancel(Call call, int allocation) {
        return changeAllocation(call, new AllocationCommand.CancelAllocation(allocation));
    }

    private AllocationView changeAllocation(Call call, AllocationCommand command) {
        Allocation changed = gateway.change(call, command, Allocation.class);
        return gateway.read(call.withLocalRead(), state -> AllocationView.of(state, changed, gateway.now(), true));
    }

    /** Lists the allocations that are not archived, newest first. */
    public List<AllocationView> list(Call call) {
        Instant now = gateway.now();
        return gateway.read(
                call,
                state -> state.loans()
                        .unarchivedAllocations()
                        .map(each -> AllocationView.of(state, each, now, false))
                        .toList()
                        .reversed());
    }

    public AllocationView get(Call call, int allocation) {
        return gateway.read(call, state -> AllocationView.of(state, find(state, allocation), gateway.now(), true));
    }

    /** Returns the public record of a draw. The same instance is returned until the allocation changes. */
    public DrawRecords.Draw draw(Call call, int allocation) {
        return gateway.read(call, state -> draws.getOrBuild(state, find(state, allocation), gateway.now()));
    }

    private static Allocation find(LibraryState state, int number) {
        return state.loans().allocation(number).orElseThrow(() -> new FailureException(Refusal.ALLOCATION_UNKNOWN));
    }

    /** Returns an allocation, if the caller has staff rights for its branch. */
    private static Allocation findAsStaff(Call call, LibraryState state, int number) {
        Allocation allocation = find(state, number);
        Inputs.check(Inputs.checkBranchAccess(call, allocation.terms().branch()));
        return allocation;
    }

    public ApplicationView apply(Call call, int allocation, List<Integer> preferences, boolean acceptsAnyPlace) {
        LoanInputs.validate(preferences, acceptsAnyPlace);
        byte[] bytes = new byte[Ticket.CODE_BYTES];
        random.nextBytes(bytes);
        return changeApplication(
                call, new AllocationCommand.Apply(allocation, Ticket.code(bytes), preferences, acceptsAnyPlace));
    }

    public ApplicationView withdraw(Call call, int allocation) {
        return changeApplication(call, new AllocationCommand.Withdraw(allocation));
    }

    public ApplicationView accept(Call call, AllocationCommand.Accept command) {
        return changeApplication(call, command);
    }

    public ApplicationView removeTicket(Call call, int allocation, String code) {
        return changeApplication(call, new AllocationCommand.RemoveTicket(allocation, TypedText.comparisonKey(code)));
    }

    private ApplicationView changeApplication(Call call, AllocationCommand command) {
        Application changed = gateway.change(call, command, Application.class);
        return gateway.read(call.withLocalRead(), state -> ApplicationView.of(state, changed, gateway.now()));
    }

    /** Lists a user's applications, newest first. Before the draw, only the applicant can see an application. */
    public List<ApplicationView> listForUser(Call call, UserId user) {
        Instant now = gateway.now();
        Inputs.check(Inputs.checkMayQueryUser(call, user));
        return gateway.read(
                call,
                state -> visibleApplications(state, call.actor(), user)
                        .map(each -> ApplicationView.of(state, each, now))
                        .toList()
                        .reversed());
    }

    /** Returns the applications of a user that the reader may see. */
    public static Stream<Application> visibleApplications(LibraryState state, Actor reader, UserId user) {
        return state.loans()
                .applicationsOf(user)
                .filter(each -> state.loans()
                        .allocation(each.allocation())
                        .filter(allocation -> !allocation.archived()
                                && (allocation.isDrawn() || reader.user().equals(user))
                                && reader.maySee(user, allocation.terms().branch()))
                        .isPresent());
    }

    /** Lists applications in the order of the draw. */
    public List<ApplicationView> list(Call call, Query query) {
        return gateway.read(call, state -> {
            Allocation allocation = findAsStaff(call, state, query.allocation());
            if (!allocation.isDrawn()) {
                throw new FailureException(Refusal.NOT_DRAWN_YET);
            }
            return list(state, allocation, query);
        });
    }

    private List<ApplicationView> list(LibraryState state, Allocation allocation, Query query) {
        Instant now = gateway.now();
        var search = new DeskSearch(query.searchText());
        List<ApplicationView> found = new ArrayList<>();
        ApplicationView.Rank rank = ApplicationView.Rank.FIRST;
        for (Application each : ApplicationView.inDrawOrder(state, allocation.number())) {
            if (rank.rank() > query.afterRank()
                    && found.size() < query.max()
                    && query.status().stream().allMatch(ApplicationView.effectiveStatus(allocation, each, now)::equals)
                    && search.matches(state.user(each.user()), each.ticket().code())) {
                found.add(ApplicationView.of(state, each, rank, now));
            }
            rank = rank.nextRank(each);
        }
        return found;
    }

    public NumberEntryList enterNumber(Call call, int allocation, String numberText, boolean isFallback) {
        Inputs.check(Inputs.require(
                numberText.length() <= NUMBER_CHARS_MAX,
                "number",
                "number is longer than " + NUMBER_CHARS_MAX + " characters"));
        var command = new AllocationCommand.EnterNumber(allocation, numberText, isFallback);
        Allocation changed = gateway.change(call, command, Allocation.class);
        logNumberEntry(changed);
        return gateway.read(call.withLocalRead(), state -> entries(call, state, changed));
    }

    private static void logNumberEntry(Allocation entered) {
        DrawProgress draw = entered.draw();
        if (entered.isDrawn()) {
            LOG.info(
                    "event=allocation-drawn allocation={} tickets={} number={}",
                    entered.number(),
                    draw.freeze().orElseThrow().tickets(),
                    draw.drawn().orElseThrow().number());
        } else if (draw.entries().size() > 1) {
            LOG.warn(
                    "event=allocation-numbers-differ allocation={} entries={}",
                    entered.number(),
                    draw.entries().size());
        }
    }

    public NumberEntryList entries(Call call, int allocation) {
        return gateway.read(call, state -> entries(call, state, findAsStaff(call, state, allocation)));
    }

    private NumberEntryList entries(Call call, LibraryState state, Allocation allocation) {
        return new NumberEntryList(
                allocation.isDrawn(),
                allocation.enteredNumbersAt(gateway.now()).stream()
                        .map(entry -> new EnteredNumber(
                                state.user(entry.by()).map(User::name).orElse(""),
                                entry.time(),
                                entry.by().equals(call.actor().user()) ? entry.number() : ""))
                        .toList());
    }
}
