package dlsms.sample;

import dlsms.sample.Visit.SampleSeat;
import dlsms.wire.v1.FinishRoundRequest;
import dlsms.wire.v1.GetBranchReportRequest;
import dlsms.wire.v1.ReportServiceGrpc;
import dlsms.wire.v1.RoundServiceGrpc;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Adds the staff's daily rounds of past days. They are too old to report a seat, so they only fill the report. */
record SampleRounds(SampleClient client, List<SampleSeat> sampleSeats) {

    private static final LocalTime ROUND_TIME = LocalTime.of(14, 5);

    /** Students leave their bags mostly where seats are scarce. */
    private static final double EMPTY_SHARE_IN_QUIET_ROOMS = .3;

    private static final double EMPTY_SHARE = .13;
    private static final double UNRESERVED_SHARE = .15;

    /** Adds the rounds from {@code first} to {@code last} that follow the latest day with a round. */
    void addMissing(LocalDate first, LocalDate last) {
        LocalDate next = first;
        if (!first.isAfter(last) && hasRounds(first, last)) {
            next = last.plusDays(1);
            while (next.isAfter(first) && !hasRounds(next.minusDays(1), last)) {
                next = next.minusDays(1);
            }
        }
        for (; !next.isAfter(last); next = next.plusDays(1)) {
            Instant time = next.atTime(ROUND_TIME).atZone(DayPlan.ZONE).toInstant();
            var reservations = new ExistingReservations(client, time, time.plusSeconds(1));
            var random = new Random(next.toEpochDay());
            Rooms.BUSIEST.forEach(room -> walk(room, time, reservations, random));
        }
    }

    /** Asks about the Law Library, where somebody who tries the sample is unlikely to make a round. */
    private boolean hasRounds(LocalDate first, LocalDate last) {
        var request = GetBranchReportRequest.newBuilder()
                .setBranch(Rooms.LAW_LIBRARY.name().english())
                .setFirstDay(first.toString())
                .setLastDay(last.toString());
        return client.tryCall(ReportServiceGrpc.getGetBranchReportMethod(), request.build())
                .filter(report -> report.getRoundsCount() > 0)
                .isPresent();
    }

    private void walk(Room room, Instant time, ExistingReservations reservations, Random random) {
        var round = FinishRoundRequest.newBuilder()
                .setBranch(room.branch())
                .setArea(room.area())
                .setStartTime(SampleClient.toTimestamp(time));
        double emptyShare = room.occupancy().isQuiet() ? EMPTY_SHARE_IN_QUIET_ROOMS : EMPTY_SHARE;
        for (SampleSeat place : sampleSeats) {
            if (place.room() != room || place.seat() == 0 || place.desk().isClosed()) {
                continue;
            }
            round.setSeatCount(round.getSeatCount() + 1);
            Optional<ExistingReservations.Entry> stay = reservations.findCompleted(place.seat());
            if (stay.isPresent()) {
                round.setCheckedInCount(round.getCheckedInCount() + 1);
                if (random.nextDouble() < emptyShare) {
                    round.addEmptySeatsBuilder()
                            .setReservationId(stay.get().id())
                            .setSeenTime(round.getStartTime());
                }
            } else if (random.nextDouble() < UNRESERVED_SHARE) {
                round.setUnreservedCount(round.getUnreservedCount() + 1);
            }
        }
        client.tryCall(RoundServiceGrpc.getFinishRoundMethod(), round.build());
    }
}
