package dlsms.feature.loans;

import dlsms.core.lot.Ticket;
import dlsms.core.model.DrawProgress;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.Allocation;
import dlsms.wire.v1.Application;
import dlsms.wire.v1.Draw;
import dlsms.wire.v1.Leaving;
import dlsms.wire.v1.ListApplicationsResponse;
import dlsms.wire.v1.NumberEntries;
import java.util.List;

/** Converts allocations, applications and draws to API messages. */
public final class AllocationProtos {

    private AllocationProtos() {}

    static Allocation of(AllocationView view) {
        dlsms.core.model.Allocation allocation = view.allocation();
        DrawProgress draw = allocation.draw();
        AllocationView.Counts counts = view.counts();
        var message = Allocation.newBuilder()
                .setId(allocation.number())
                .setTerms(AllocationTermsProtos.of(allocation.terms()))
                .setStage(Allocation.Stage.valueOf(view.stage().name()))
                .setCreateTime(Convert.timestamp(allocation.announced()))
                .addAllPlaces(view.places().stream().map(LoanProtos::of).toList())
                .addAllOutPlaceIds(allocation.removedPlaces())
                .setPlaceCount(allocation.terms().places().size())
                .setTicketCount(counts.tickets())
                .setOfferedCount(counts.offered())
                .setAcceptedCount(counts.accepted())
                .setWaitingCount(counts.waiting())
                .setSubstituted(view.substituted())
                .setMismatchCount(draw.mismatches())
                .setTimeZone(view.timeZone());
        draw.freeze()
                .ifPresent(freeze ->
                        message.setFreezeTime(Convert.timestamp(freeze.time())).setListSha256(freeze.sha256()));
        draw.drawn()
                .ifPresent(drawn ->
                        message.setDrawTime(Convert.timestamp(drawn.time())).setNumber(drawn.number()));
        allocation
                .cancelled()
                .ifPresent(each ->
                        message.setCancelTime(Convert.timestamp(each.time())).setCancelReason(each.reason()));
        return message.build();
    }

    public static Application of(ApplicationView view) {
        dlsms.core.model.Application application = view.application();
        Ticket ticket = application.ticket();
        boolean isWaiting = view.status() == dlsms.core.model.Application.Status.WAITING;
        var message = Application.newBuilder()
                .setAllocationId(application.allocation())
                .setTicket(ticket.code())
                .setWeight(ticket.weight())
                .addAllWishes(view.preferences().stream().map(LoanProtos::of).toList())
                .setAnyOther(ticket.anyOther())
                .setStatus(Application.Status.valueOf(view.status().name()))
                .setRank(view.rank().rank())
                .setWaitingAhead(isWaiting ? view.rank().waitingAhead() : 0)
                .setLoanId(application.award().loan())
                .setKept(application.award().kept())
                .setUserId(application.user().value());
        view.waitReason().ifPresent(reason -> {
            message.setWaitReason(Application.WaitReason.valueOf(reason.kind().name()));
            reason.nextRound().map(Convert::timestamp).ifPresent(message::setNextRoundTime);
        });
        view.place().map(LoanProtos::of).ifPresent(message::setPlace);
        application.award().answerBy().map(Convert::timestamp).ifPresent(message::setAnswerByTime);
        application.leaving().map(AllocationProtos::of).ifPresent(message::setLeaving);
        view.owner().ifPresent(user -> message.setStudentId(user.studentId()).setUserName(user.name()));
        return message.build();
    }

    /**
     * Returns the response to a withdrawal. If the withdrawal deleted the application, its status is reported as
     * WITHDRAWN.
     */
    static Application toWithdrawalResponse(ApplicationView view) {
        return view.application().hasLeft()
                ? of(view)
                : of(view).toBuilder().setStatus(Application.Status.WITHDRAWN).build();
    }

    private static Leaving of(dlsms.core.model.Application.Leaving leaving) {
        return Leaving.newBuilder()
                .setWhy(Leaving.Why.valueOf(leaving.why().name()))
                .setAfterRound(leaving.afterRound())
                .setTime(Convert.timestamp(leaving.time()))
                .setReason(leaving.reason())
                .build();
    }

    static ListApplicationsResponse.Builder toListResponse(List<ApplicationView> all) {
        return ListApplicationsResponse.newBuilder()
                .addAllApplications(all.stream().map(AllocationProtos::of).toList());
    }

    static Draw of(DrawRecords.Draw draw) {
        dlsms.core.model.Allocation allocation = draw.view().allocation();
        var message = Draw.newBuilder()
                .setAllocation(of(draw.view()))
                .setList(draw.ticketList())
                .setRounds(allocation.draw().rounds());
        draw.tickets().forEach(application -> message.addTickets(toTicketMessage(application)));
        allocation
                .changes()
                .forEach(change -> message.addChanges(Draw.PlaceChange.newBuilder()
                        .setKind(Draw.PlaceChange.Kind.valueOf(change.kind().name()))
                        .setPlaceId(change.place())
                        .setAfterRound(change.afterRound())
                        .setTime(Convert.timestamp(change.time()))
                        .setReason(change.reason())));
        return message.build();
    }

    private static Draw.Ticket.Builder toTicketMessage(dlsms.core.model.Application application) {
        var ticket = Draw.Ticket.newBuilder()
                .setCode(application.ticket().code())
                .setPlaceId(application.award().place())
                .setOffered(application.award().answerBy().isPresent())
                .addAllKeptAfter(application.keptAfter());
        application.leaving().map(AllocationProtos::of).ifPresent(ticket::setLeaving);
        return ticket;
    }

    static NumberEntries of(Allocations.NumberEntryList entries) {
        var message = NumberEntries.newBuilder().setDrawn(entries.drawn());
        entries.entries()
                .forEach(entry -> message.addEntriesBuilder()
                        .setUserName(entry.name())
                        .setTime(Convert.timestamp(entry.time()))
                        .setNumber(entry.number()));
        return message.build();
    }
}
