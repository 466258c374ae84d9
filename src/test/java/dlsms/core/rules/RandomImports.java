package dlsms.core.rules;

import dlsms.core.model.Reservation.Status;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** Generates imports, which add past or future rows, replace a recent reservation, or only withdraw one. */
public final class RandomImports {

    private RandomImports() {}

    public static ImportReservations next(Step step, LibraryState state, Instant now, Random random) {
        int last = state.lastIds().reservation();
        var withdrawn = new ReservationId(Math.max(1, last - random.nextInt(-2, 4)));
        return new ImportReservations(
                Stream.generate(() -> row(step, now, random))
                        .limit(random.nextInt(3))
                        .toList(),
                0,
                List.of(withdrawn));
    }

    private static ImportReservations.Row row(Step step, Instant now, Random random) {
        Status status = Status.values()[random.nextInt(Status.values().length)];
        Slot slot = step.slot(now.minus(Duration.ofHours(random.nextInt(3) == 0 ? 12 : 0)));
        var extras = new ImportReservations.Extras(
                random.nextInt(1, 3),
                !status.isOpen() && random.nextInt(4) == 0,
                !status.occupiesSeat() && random.nextBoolean() ? Optional.of(slot.start()) : Optional.empty(),
                status == Status.COMPLETED && random.nextBoolean() ? Optional.of(Proof.CODE) : Optional.empty());
        return new ImportReservations.Row(
                new UserId(random.nextInt(4)),
                new SeatId(step.seat()),
                slot,
                status,
                now,
                Optional.empty(),
                Optional.of(random.nextBoolean() ? "" : "id" + random.nextInt(3)),
                extras);
    }
}
