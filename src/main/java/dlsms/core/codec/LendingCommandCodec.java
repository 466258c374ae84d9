package dlsms.core.codec;

import dlsms.core.model.LoanPlace;
import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.command.LendingCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.engine.port.NodeTooOldException;
import dlsms.wire.command.Lending;
import java.time.LocalDate;
import java.util.Optional;

/** Encodes, decodes and describes loan and allocation commands. */
final class LendingCommandCodec {

    private LendingCommandCodec() {}

    static Lending encode(LendingCommand command) {
        var target = Lending.newBuilder();
        switch (command) {
            case LoanCommand.AddLoanPlaces add ->
                target.getAddLoanPlacesBuilder()
                        .setBranch(add.branch())
                        .setArea(add.area())
                        .setKind(add.kind().name())
                        .addAllLabels(add.labels())
                        .addAllSeatIds(add.seats().stream().map(SeatId::value).toList());
            case ImportLoans list -> target.setImportLoans(LoanImportCodec.encode(list));
            case LoanCommand.PlaceScoped scoped -> put(target.setId(scoped.place()), scoped);
            case LoanCommand.LoanScoped scoped -> put(target.setId(scoped.loan()), scoped);
            case AllocationCommand.Announce announce ->
                target.getAnnounceBuilder()
                        .setTerms(AllocationCodec.encode(announce.terms()))
                        .setCancelReservations(announce.cancelReservations());
            case AllocationCommand.AllocationScoped scoped -> put(target.setId(scoped.allocation()), scoped);
        }
        return target.build();
    }

    private static void put(Lending.Builder target, LoanCommand.PlaceScoped command) {
        switch (command) {
            case LoanCommand.SetOutOfOrder set -> target.setSetOutOfOrder(set.outOfOrder());
            case LoanCommand.RemoveLoanPlace remove -> target.setRemoveLoanPlace(true);
            case LoanCommand.Lend lend ->
                target.getLendBuilder()
                        .setUserId(lend.user().value())
                        .setDays(LoanCodec.encode(lend.days()))
                        .setExtensionDays(lend.extensionDays())
                        .setCancelReservations(lend.cancelReservations());
        }
    }

    private static void put(Lending.Builder target, LoanCommand.LoanScoped command) {
        switch (command) {
            case LoanCommand.HandOver key ->
                target.getHandOverBuilder().setKey(key.key()).setIsCode(key.isCode());
            case LoanCommand.TakeBack key -> target.setTakeBack(key.lost());
            case LoanCommand.Remind remind -> target.setRemind(true);
            case LoanCommand.ExtendLoan extend -> {
                var extension = Lending.Extend.newBuilder();
                extend.last().map(LocalDate::toEpochDay).ifPresent(extension::setLastDay);
                target.setExtendLoan(extension);
            }
            case LoanCommand.EndLoan end -> target.setEndLoan(end.atDesk());
            case LoanCommand.RecordUse _ -> target.setRecordUse(true);
            case LoanCommand.ReportOccupied _ -> target.setReportOccupied(true);
        }
    }

    private static void put(Lending.Builder target, AllocationCommand.AllocationScoped command) {
        switch (command) {
            case AllocationCommand.Apply apply ->
                target.getApplyBuilder()
                        .setCode(apply.code())
                        .addAllWishes(apply.wishes())
                        .setAnyOther(apply.anyOther());
            case AllocationCommand.Withdraw withdraw -> target.setWithdraw(true);
            case AllocationCommand.Accept accept ->
                target.getAcceptBuilder()
                        .setUserId(accept.user().value())
                        .setPlaceId(accept.place())
                        .setKeep(accept.keep());
            case AllocationCommand.EnterNumber enter ->
                target.getEnterNumberBuilder().setPasted(enter.input()).setSubstitute(enter.substitute());
            case AllocationCommand.TakeOut take ->
                target.getTakeOutBuilder().setPlaceId(take.place()).setOut(take.out());
            case AllocationCommand.RemoveTicket remove -> target.setRemoveTicket(remove.code());
            case AllocationCommand.CancelAllocation cancel -> target.setCancelAllocation(true);
        }
    }

    static LendingCommand decode(Lending command) {
        int id = command.getId();
        return switch (command.getKindCase()) {
            case ADD_LOAN_PLACES -> decode(command.getAddLoanPlaces());
            case SET_OUT_OF_ORDER -> new LoanCommand.SetOutOfOrder(id, command.getSetOutOfOrder());
            case REMOVE_LOAN_PLACE -> new LoanCommand.RemoveLoanPlace(id);
            case IMPORT_LOANS -> LoanImportCodec.decode(command.getImportLoans());
            case LEND -> decode(id, command.getLend());
            case HAND_OVER ->
                new LoanCommand.HandOver(
                        id,
                        command.getHandOver().getKey(),
                        command.getHandOver().getIsCode());
            case TAKE_BACK -> new LoanCommand.TakeBack(id, command.getTakeBack());
            case REMIND -> new LoanCommand.Remind(id);
            case EXTEND_LOAN -> decode(id, command.getExtendLoan());
            case END_LOAN -> new LoanCommand.EndLoan(id, command.getEndLoan());
            case RECORD_USE -> new LoanCommand.RecordUse(id);
            case REPORT_OCCUPIED -> new LoanCommand.ReportOccupied(id);
            case ANNOUNCE -> decode(command.getAnnounce());
            case APPLY -> decode(id, command.getApply());
            case WITHDRAW -> new AllocationCommand.Withdraw(id);
            case ACCEPT -> decode(id, command.getAccept());
            case ENTER_NUMBER ->
                new AllocationCommand.EnterNumber(
                        id,
                        command.getEnterNumber().getPasted(),
                        command.getEnterNumber().getSubstitute());
            case TAKE_OUT ->
                new AllocationCommand.TakeOut(
                        id,
                        command.getTakeOut().getPlaceId(),
                        command.getTakeOut().getOut());
            case REMOVE_TICKET -> new AllocationCommand.RemoveTicket(id, command.getRemoveTicket());
            case CANCEL_ALLOCATION -> new AllocationCommand.CancelAllocation(id);
            case KIND_NOT_SET -> throw new NodeTooOldException("the log has a command that this release doesn't know");
        };
    }

    private static LendingCommand decode(Lending.AddPlaces add) {
        return new LoanCommand.AddLoanPlaces(
                add.getBranch(),
                add.getArea(),
                LoanCodec.parseEnum(LoanPlace.Kind.class, add.getKind()),
                add.getLabelsList(),
                add.getSeatIdsList().stream().map(SeatId::new).toList());
    }

    private static LendingCommand decode(int place, Lending.Lend lend) {
        return new LoanCommand.Lend(
                place,
                new UserId(lend.getUserId()),
                LoanCodec.decode(lend.getDays()),
                lend.getExtensionDays(),
                lend.getCancelReservations());
    }

    private static LendingCommand decode(int loan, Lending.Extend extend) {
        return new LoanCommand.ExtendLoan(
                loan, extend.hasLastDay() ? Optional.of(LocalDate.ofEpochDay(extend.getLastDay())) : Optional.empty());
    }

    private static LendingCommand decode(Lending.Announce announce) {
        return new AllocationCommand.Announce(
                AllocationCodec.decode(announce.getTerms()), announce.getCancelReservations());
    }

    private static LendingCommand decode(int allocation, Lending.Apply apply) {
        return new AllocationCommand.Apply(allocation, apply.getCode(), apply.getWishesList(), apply.getAnyOther());
    }

    private static LendingCommand decode(int allocation, Lending.Accept accept) {
        return new AllocationCommand.Accept(
                allocation, new UserId(accept.getUserId()), accept.getPlaceId(), accept.getKeep());
    }

    /**
     * Describes a command for the log. Omits applicants' preferences and the number entered for the draw, because staff
     * may read the log before the draw.
     */
    static String describe(LendingCommand command) {
        return switch (command) {
            case LoanCommand.AddLoanPlaces add ->
                "add " + (add.labels().size() + add.seats().size()) + " places for loans";
            case LoanCommand.SetOutOfOrder set ->
                "mark place " + set.place() + (set.outOfOrder() ? " as out of order" : " as repaired");
            case ImportLoans list -> "import " + list.items().size() + " places with their loans";
            case LoanCommand.RemoveLoanPlace remove -> "remove place " + remove.place();
            case LoanCommand.Lend lend ->
                "lend place " + lend.place() + " to user " + lend.user() + " from "
                        + lend.days().first() + " to " + lend.days().last();
            case LoanCommand.HandOver key -> "hand over the key of loan " + key.loan();
            case LoanCommand.TakeBack key ->
                "note the key of loan " + key.loan() + (key.lost() ? " as lost" : " as back");
            case LoanCommand.Remind remind -> "remind of the key of loan " + remind.loan();
            case LoanCommand.ExtendLoan extend -> "extend loan " + extend.loan();
            case LoanCommand.EndLoan end -> "end loan " + end.loan();
            case LoanCommand.RecordUse use -> "record a use of loan " + use.loan();
            case LoanCommand.ReportOccupied report -> "report the seat of loan " + report.loan() + " as occupied";
            case AllocationCommand.Announce announce ->
                "announce an allocation of " + announce.terms().places().size() + " places";
            case AllocationCommand.AllocationScoped scoped -> describe(scoped) + " allocation " + scoped.allocation();
        };
    }

    private static String describe(AllocationCommand.AllocationScoped command) {
        return switch (command) {
            case AllocationCommand.Apply apply -> "apply in";
            case AllocationCommand.Withdraw withdraw -> "withdraw from";
            case AllocationCommand.Accept accept -> "accept the place of user " + accept.user() + " in";
            case AllocationCommand.EnterNumber enter -> "enter the public number of";
            case AllocationCommand.TakeOut take ->
                take.out() ? "take place " + take.place() + " out of" : "put place " + take.place() + " back into";
            case AllocationCommand.RemoveTicket remove -> "remove a ticket from";
            case AllocationCommand.CancelAllocation cancel -> "cancel";
        };
    }
}
