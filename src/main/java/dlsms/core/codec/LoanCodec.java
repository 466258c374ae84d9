package dlsms.core.codec;

import dlsms.core.model.Loan;
import dlsms.core.model.LoanKey;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.wire.command.StoredDays;
import dlsms.wire.command.StoredLoan;
import dlsms.wire.command.StoredLoanPlace;
import java.time.LocalDate;

/** Encodes and decodes loans and their places. */
final class LoanCodec {

    private LoanCodec() {}

    static StoredLoanPlace encode(LoanPlace place) {
        return StoredLoanPlace.newBuilder()
                .setId(place.number())
                .setBranch(place.branch())
                .setArea(place.area())
                .setLabel(place.label())
                .setKind(place.kind().name())
                .setSeatId(place.seat().map(SeatId::value).orElse(0))
                .setOutOfOrder(place.outOfOrder())
                .build();
    }

    static LoanPlace decode(StoredLoanPlace place) {
        return new LoanPlace(
                place.getId(),
                place.getBranch(),
                place.getArea(),
                place.getLabel(),
                parseEnum(LoanPlace.Kind.class, place.getKind()),
                SeatCodec.optionalSeat(place.getSeatId()),
                place.getOutOfOrder());
    }

    static StoredLoan encode(Loan loan) {
        Loan.Term term = loan.term();
        var stored = StoredLoan.newBuilder()
                .setId(loan.number())
                .setPlaceId(loan.place())
                .setUserId(loan.user().value())
                .setAllocationId(loan.allocation())
                .setDays(encode(term.days()))
                .setStart(Micros.of(term.slot().start()))
                .setEnd(Micros.of(term.slot().end()))
                .setExtensionDays(term.extensionDays())
                .setExtended(term.extended())
                .setKey(encode(loan.key()))
                .setToldOfEnd(loan.expiryNotified());
        term.ended().map(Micros::of).ifPresent(stored::setEnded);
        loan.lastUse().map(Micros::of).ifPresent(stored::setLastUse);
        return stored.build();
    }

    private static StoredLoan.Key.Builder encode(LoanKey key) {
        return StoredLoan.Key.newBuilder()
                .setState(key.state().name())
                .setName(key.name())
                .setIsCode(key.isCode())
                .setSince(Micros.of(key.since()))
                .addAllReminded(key.reminders().stream().map(Micros::of).toList());
    }

    static Loan decode(StoredLoan loan) {
        var term = new Loan.Term(
                decode(loan.getDays()),
                decodeSlot(loan.getStart(), loan.getEnd()),
                loan.getExtensionDays(),
                loan.getExtended(),
                ValueCodec.optionalInstant(loan.hasEnded(), loan.getEnded()));
        return new Loan(
                loan.getId(),
                loan.getPlaceId(),
                new UserId(loan.getUserId()),
                loan.getAllocationId(),
                term,
                decode(loan.getKey()),
                loan.getToldOfEnd(),
                ValueCodec.optionalInstant(loan.hasLastUse(), loan.getLastUse()));
    }

    private static LoanKey decode(StoredLoan.Key key) {
        return new LoanKey(
                parseEnum(LoanKey.State.class, key.getState()),
                key.getName(),
                key.getIsCode(),
                Micros.toInstant(key.getSince()),
                key.getRemindedList().stream().map(Micros::toInstant).toList());
    }

    static StoredDays encode(RuleTerms.Days days) {
        return StoredDays.newBuilder()
                .setFirst(days.first().toEpochDay())
                .setLast(days.last().toEpochDay())
                .build();
    }

    static RuleTerms.Days decode(StoredDays days) {
        return new RuleTerms.Days(LocalDate.ofEpochDay(days.getFirst()), LocalDate.ofEpochDay(days.getLast()));
    }

    static Slot decodeSlot(long startMicros, long endMicros) {
        return new Slot(Micros.toInstant(startMicros), Micros.toInstant(endMicros));
    }

    /** @throws CorruptDataException if the type has no such constant */
    static <E extends Enum<E>> E parseEnum(Class<E> type, String name) {
        try {
            return Enum.valueOf(type, name);
        } catch (IllegalArgumentException e) {
            throw new CorruptDataException("a record has the unknown " + type.getSimpleName() + " " + name, e);
        }
    }
}
