package dlsms.integration.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.ReservationCodec;
import dlsms.core.model.Guest;
import dlsms.core.model.GuestRemoval;
import dlsms.core.model.ImportSource;
import dlsms.core.model.Party;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.Stay;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Reports each place that lacks a newly added reservation field. */
class ReservationFieldsTest {

    private static final Instant NOW = Instant.parse("2026-03-02T08:00:00Z");
    private static final Reservation PLAIN_RESERVATION = new Reservation(
            new ReservationId(1),
            new UserId(1),
            new SeatId(1),
            new Slot(NOW, NOW.plusSeconds(3_600)),
            Reservation.Status.CONFIRMED,
            NOW,
            Optional.empty(),
            Optional.empty(),
            ReservationDetails.DEFAULT);

    /** One example for each field, keyed by the field's name in the API and in PostgreSQL. */
    private static final Map<String, ReservationDetails> EXAMPLES = Map.ofEntries(
            Map.entry("first_id", ReservationDetails.movedFrom(PLAIN_RESERVATION)),
            Map.entry("proof", ReservationDetails.DEFAULT.withProof(Optional.of(Proof.GATE))),
            Map.entry(
                    "continued",
                    ReservationDetails.DEFAULT.with(new Stay(
                            Optional.of(NOW),
                            Optional.of(NOW.plusSeconds(1)),
                            Optional.of(NOW.plusSeconds(60)),
                            true,
                            Optional.of(NOW.plusSeconds(2)),
                            Optional.of(NOW.plusSeconds(90))))),
            Map.entry("series_id", ReservationDetails.DEFAULT.withSeries(Optional.of(new ReservationId(1)))),
            Map.entry("interrupted", ReservationDetails.DEFAULT.withInterrupted(true)),
            Map.entry(
                    "source_id",
                    ReservationDetails.DEFAULT.withSource(Optional.of(new ImportSource("cs_1", Optional.of(NOW))))),
            Map.entry("uncounted", ReservationDetails.DEFAULT.withUncounted(true)),
            Map.entry("counted_from", ReservationDetails.DEFAULT.withCountedFrom(Optional.of(NOW))),
            Map.entry("reported_at", ReservationDetails.DEFAULT.with(new ReservationDetails.EmptyReport(NOW, true))),
            Map.entry(
                    "party",
                    ReservationDetails.DEFAULT.with(new Party(
                            3,
                            List.of(new Guest(new UserId(2), true, 1, Optional.of(false))),
                            2,
                            Optional.of(NOW),
                            Optional.of(NOW.plusSeconds(60)),
                            false,
                            true,
                            List.of(new UserId(1)),
                            true,
                            Optional.of(new GuestRemoval(
                                    NOW, Optional.of(NOW.minusSeconds(1)), Optional.of(NOW.minusSeconds(2))))))),
            Map.entry("room_answer", ReservationDetails.DEFAULT.withRoomAnswer("Seminar")),
            Map.entry("requested_features", ReservationDetails.DEFAULT.withRequestedFeatures(SeatFeature.COMFORTS)),
            Map.entry("purpose", ReservationDetails.DEFAULT.withPurpose("Statistics 101")),
            Map.entry("reserved_by_staff", ReservationDetails.DEFAULT.withReservedByStaff(true)),
            Map.entry("extensions", ReservationDetails.DEFAULT.withExtensions(2)),
            Map.entry("no_check_in", ReservationDetails.DEFAULT.withNoCheckIn(true)),
            Map.entry("seat_problem", ReservationDetails.DEFAULT.with(new SeatProblem(SeatProblem.Kind.BROKEN, NOW))));

    /** Fields with a different name in the API. It exposes only whether an empty-seat report is open. */
    private static final Map<String, String> OTHER_NAMES_IN_API =
            Map.of("reported_at", "reported_empty", "counted_from", "counted_from_time");

    @Test
    void everyReservationFieldHasAnExample() {
        assertThat(EXAMPLES).hasSize(ReservationDetails.class.getRecordComponents().length);
    }

    @Test
    void everyReservationFieldExistsOnDiskInPostgresAndInTheApi() {
        EXAMPLES.forEach((field, details) -> {
            Reservation example = PLAIN_RESERVATION.with(details);
            assertThat(ReservationCodec.decode(ReservationCodec.encode(example)))
                    .as("%s in ReservationCodec", field)
                    .isEqualTo(example);
            if (example.hasPersonalInput()) {
                assertThat(RecordTable.toJson(example))
                        .as("personal input stays out of PostgreSQL")
                        .isEqualTo(RecordTable.toJson(PLAIN_RESERVATION));
            } else {
                assertThat(RecordTable.toJson(example).get(field))
                        .as("%s in RecordTable", field)
                        .isNotEqualTo(RecordTable.toJson(PLAIN_RESERVATION).get(field));
            }
            assertThat(dlsms.wire.v1.Reservation.getDescriptor()
                            .findFieldByName(OTHER_NAMES_IN_API.getOrDefault(field, field)))
                    .as("%s in reservations.proto", field)
                    .isNotNull();
        });
    }
}
