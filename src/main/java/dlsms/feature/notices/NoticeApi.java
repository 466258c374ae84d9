package dlsms.feature.notices;

import dlsms.core.model.Loan;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.LoanUpdate.Step;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.account.Accounts;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.ListNoticesRequest;
import dlsms.wire.v1.ListNoticesResponse;
import dlsms.wire.v1.Notice;
import dlsms.wire.v1.NoticeServiceGrpc;
import io.grpc.stub.StreamObserver;
import java.util.Optional;

/** Implements the gRPC service dlsms.v1.NoticeService. */
public final class NoticeApi extends NoticeServiceGrpc.NoticeServiceImplBase {

    private final NoticeList notices;
    private final Accounts accounts;

    public NoticeApi(NoticeList notices, Accounts accounts) {
        this.notices = notices;
        this.accounts = accounts;
    }

    @Override
    public void listNotices(ListNoticesRequest request, StreamObserver<ListNoticesResponse> to) {
        Replies.sendList(
                to,
                incoming -> {
                    UserId user = accounts.resolve(incoming.read(), request.getUser());
                    return notices.list(incoming.read(), user);
                },
                found -> ListNoticesResponse.newBuilder()
                        .addAllNotices(found.stream().map(NoticeApi::notice).toList())
                        .build());
    }

    public static Notice notice(PersonalNotice notice) {
        var message = Notice.newBuilder()
                .setId(notice.id().toString())
                .setKind(Notice.Kind.valueOf(notice.name()))
                .setCreateTime(Convert.timestamp(notice.time()))
                .setReason(notice.kind() == PersonalNotice.Kind.SEAT_FREE ? "" : notice.reason());
        notice.seat().ifPresent(seat -> message.setSeatId(seat.value()));
        notice.loan()
                .ifPresent(update -> message.setAllocationId(update.allocation())
                        .setLoanId(update.loan().map(Loan::number).orElse(0))
                        .setPlaceId(update.place()));
        notice.until()
                .map(Convert::timestamp)
                .ifPresent(
                        notice.kind() == PersonalNotice.Kind.DRAW_SKIPPED
                                        || notice.kind() == PersonalNotice.Kind.DRAW_DAY_HAS_ENTRY
                                ? message::setResumeTime
                                : message::setEndTime);
        shownPeriod(notice)
                .or(() -> notice.loan().flatMap(NoticeApi::loanPeriod))
                .ifPresent(period -> message.setStartTime(Convert.timestamp(period.start()))
                        .setEndTime(Convert.timestamp(period.end())));
        notice.reservation()
                .ifPresent(reservation -> message.setReservationId(reservation.number())
                        .setInterrupted(reservation.details().interrupted())
                        .setPending(reservation.isPending()));
        return message.build();
    }

    private static Optional<Slot> loanPeriod(LoanUpdate update) {
        return update.step() == Step.LOAN_MADE || update.step() == Step.LOAN_ENDED
                ? update.loan().map(loan -> loan.term().slot())
                : Optional.empty();
    }

    /** A cancellation names the period that the user knew. Other notices name the one that the reservation now has. */
    private static Optional<Slot> shownPeriod(PersonalNotice notice) {
        Optional<Slot> reserved = notice.reservation().map(Reservation::slot);
        boolean isCancellation = notice.kind() == PersonalNotice.Kind.CANCELLED
                || notice.kind() == PersonalNotice.Kind.MEETING_CANCELLED;
        return isCancellation ? notice.period().or(() -> reserved) : reserved.or(notice::period);
    }
}
