package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.backup.Backup;
import dlsms.core.backup.Restore;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.StoppedFolder;
import dlsms.engine.raft.NodeId;
import dlsms.feature.imports.reservations.ReservationImportFixture;
import dlsms.feature.imports.table.ImportReport;
import dlsms.service.TestNode;
import dlsms.tier.Tier;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepeatedImportsTest extends ReservationImportFixture {

    @Test
    void equalCancellationsOfNamelessPeopleAllCountOnce() {
        String table = TITLES + (",1" + hours(-72, -71) + ",cancelled\n").repeat(510);
        take(table, false);
        assertThat(take(table, false).counts().unchanged()).isEqualTo(510);
        assertThat(stored()).hasSize(510);
    }

    @Test
    void correctedRowIsMatchedBySeatAndStart() {
        take(TITLES + "S2021002,1" + hours(-72, -71) + ",cancelled", false);
        take(TITLES + "S2021001,1" + hours(-72, -71) + ",no-show", false);
        assertThat(take(TITLES + "S2021001,1" + hours(-72, -70) + ",Confirmed", false)
                        .counts())
                .isEqualTo(new ImportReport.Counts(0, 1, 0, 0, 0));
        assertThat(take(TITLES + "unknown,1" + hours(-72, -70) + ",Confirmed", false)
                        .counts()
                        .unchanged())
                .isOne();
        assertThat(stored())
                .extracting(each -> each.user() + " " + each.status())
                .containsExactly("2 CANCELLED", "1 COMPLETED");
    }

    @Test
    @Tier.All
    void reservationsEqualTheLatestExportHoweverItsBookingsMove() {
        var random = new Random(1);
        List<Integer> places = new ArrayList<>(IntStream.range(0, 1_400).boxed().toList());
        for (int round = 0; round < 3; round++) {
            Collections.shuffle(places, random);
            var table = new StringBuilder("source_id," + TITLES);
            Set<String> expected = new TreeSet<>();
            for (int id = 0; id < 1_200; id++) {
                int seat = 1 + places.get(id) % 5;
                int hour = places.get(id) / 5 - 200;
                boolean isUsed = random.nextInt(4) > 0;
                table.append(id + ",S202100" + random.nextInt(1, 4) + "," + seat + hours(hour, hour + 1)
                        + (isUsed ? ",confirmed\n" : ",cancelled\n"));
                expected.add(id + " " + seat + " " + ago(-60 * hour) + isUsed);
            }
            assertThat(take(table.toString(), false).done()).isTrue();
            assertThat(stored().stream()
                            .map(each -> each.details().source().orElseThrow().id() + " " + each.seat() + " "
                                    + each.slot().start() + each.status().occupiesSeat())
                            .sorted())
                    .containsExactlyElementsOf(expected);
            assertThat(take(table.toString(), false).counts().unchanged()).isEqualTo(1_200);
        }
        assertThat(one.personalNotices().forMessages(0).notices())
                .as("notices, apart from those for emailed calendar entries")
                .allMatch(notice -> notice.kind() == PersonalNotice.Kind.CALENDAR_UPDATE);
    }

    @Test
    void importKeepsWhatUsersHaveChangedHere() {
        String table = TITLES
                + row(1, -180, -120, "confirmed")
                + row(2, -300, -240, "confirmed")
                + row(3, -420, -360, "confirmed");
        take(table, false);
        propose(ALICE, new LibraryCommand.Cancel(new ReservationId(1)));
        propose(
                ALICE,
                new LibraryCommand.Move(new ReservationId(2), new SeatId(6), Optional.empty(), Optional.empty()));
        propose(ALICE, new LibraryCommand.ChangeEnd(new ReservationId(3), ago(-450)));
        List<Reservation> before = stored();

        choices = new Choices(false, true);
        assertThat(take(table, false).review().leftOut()).isEqualTo(3);
        assertThat(stored()).isEqualTo(before);
    }

    @Test
    void correctionKeepsThePartySizeThatWasSetHere() {
        take(TITLES + row(1, -180, -120, "confirmed"), false);
        propose(STAFF, new PartyCommand.ChangeParty(new ReservationId(1), new PartyRequest(3, List.of())));
        String corrected = TITLES + row(1, -210, -120, "confirmed");

        assertThat(take(corrected, false).counts().changed()).isOne();
        assertThat(stored()).extracting(each -> each.party().people()).containsExactly(3);
        assertThat(take(corrected, false).counts().unchanged()).isOne();
    }

    @Test
    void partySizeCanBeCorrectedToOne() {
        String table = "student_id,number,start,end,party_size\nS2021001,1" + hours(2, 3);
        take(table + ",3", false);

        assertThat(take(table + ",1", false).counts().changed()).isOne();
        assertThat(stored()).extracting(each -> each.party().people()).containsExactly(1);
        assertThat(take(table + ",1", false).counts().unchanged()).isOne();
    }

    @Test
    void bookingThatANewerExportLacksIsDeletedOnlyOnRequest() {
        take(TITLES + row(1, -180, -120, "confirmed"), false);
        String newer = TITLES + "S2021002,1" + hours(1, 4) + ",confirmed";

        assertThat(take(newer, false).counts()).isEqualTo(new ImportReport.Counts(0, 0, 0, 1, 0));
        choices = new Choices(false, true);
        assertThat(take(newer, false).counts()).isEqualTo(new ImportReport.Counts(1, 0, 0, 1, 0));
        assertThat(stored()).extracting(Reservation::user).containsExactly(new UserId(2));
    }

    @Test
    void reservationThatPassesAfterARehearsalIsNoNoShowAndCanBeCorrected() {
        take(TITLES + row(1, -180, -120, "confirmed"), false);
        one.clock.advance(Duration.ofHours(4));
        await().until(() -> propose(STAFF, new LibraryCommand.Tick()) != null
                && !stored().getFirst().status().isOpen());
        assertThat(stored()).extracting(Reservation::status).containsExactly(Reservation.Status.COMPLETED);

        take(TITLES + row(1, -180, -120, "cancelled"), false);
        assertThat(stored()).extracting(Reservation::status).containsExactly(Reservation.Status.CANCELLED);
    }

    @Test
    void namelessCancellationDoesNotReplaceAnotherNamelessStay() {
        take(TITLES + "left,1" + hours(-72, -71) + ",completed", false);
        take(TITLES + "gone,1" + hours(-72, -71) + ",cancelled", false);
        assertThat(stored()).hasSize(2);
    }

    @Test
    void fileWithoutAStatusKeepsImportedCancellations() {
        take(TITLES + "S2021001,1" + hours(-72, -71) + ",cancelled", false);
        ImportReport again = take("student_id,number,start,end\nS2021001,1" + hours(-72, -71), false);
        assertThat(again.format()).contains("without a status column");
        assertThat(stored()).extracting(Reservation::status).containsExactly(Reservation.Status.CANCELLED);
    }

    @Test
    void bookingsOutsideTheFilesPeriodAreNotMissing() {
        take(TITLES + row(1, -180, -120, "confirmed") + row(1, -3_060, -3_000, "confirmed"), false);
        choices = new Choices(false, true);
        take(TITLES + "S2021002,1" + hours(24, 25) + ",confirmed", false);
        assertThat(stored()).hasSize(3);
    }

    @Test
    void onlyAMoveByTheUserEndsTheExemptionFromCheckingIn() {
        String table = TITLES + row(1, -180, -120, "confirmed");
        take(table, false);
        propose(
                STAFF,
                new LibraryCommand.ChangeSeat(
                        new SeatId(1),
                        SeatChange.builder().maintenance(true).build(),
                        LibraryCommand.WhenReserved.MOVE));
        propose(
                STAFF,
                new LibraryCommand.Move(new ReservationId(2), new SeatId(30), Optional.empty(), Optional.empty()));
        assertThat(take(table + row(30, -200, -120, "confirmed"), false)
                        .review()
                        .leftOut())
                .isEqualTo(2);
        propose(
                ALICE,
                new LibraryCommand.Move(new ReservationId(3), new SeatId(6), Optional.empty(), Optional.empty()));

        assertThat(stored()).extracting(each -> each.details().noCheckIn()).containsExactly(true, true, true, false);
    }

    @Test
    void storedRowWithoutASourceCanBeCorrectedUnlessItLooksLikeAWalkIn(@TempDir Path folder) {
        one.close();
        one = TestNode.withSampleData(folder);
        String table = """
                student_id,number,start,end,created,checked_in
                S2021001,1,2023-07-13 09:00,11:00,09:05,09:05
                S2021002,2,2023-07-13 09:00,11:00,09:00,09:00
                """;
        take(table, false);
        List<Reservation> withoutSource = stored().stream()
                .map(each -> each.with(ReservationDetails.DEFAULT.withUncounted(true)))
                .toList();
        one.close();
        StoppedFolder.replaceReservations(folder, withoutSource);
        one = TestNode.withSampleData(folder);

        ImportReport report = take(table.replace("11:00", "12:00"), true);
        assertThat(report.counts().changed()).isOne();
        assertThat(report.problems()).extracting(ImportReport.Problem::row).containsExactly(3);
    }

    @Test
    void rowsStillMatchAfterARestore(@TempDir Path folder) {
        String past = "source_id," + TITLES + "a," + row(1, 5_000, 5_060, "no-show");
        take(past + "b," + row(2, -180, -120, "confirmed") + "c," + row(3, -120, -60, "confirmed"), false);
        restoreInto(folder);

        choices = new Choices(false, true);
        assertThat(take(past + "b," + row(4, -300, -240, "confirmed"), false).counts())
                .isEqualTo(new ImportReport.Counts(0, 1, 1, 1, 0));
        assertThat(stored()).extracting(each -> each.seat().value()).containsExactly(1, 4);
    }

    private void restoreInto(Path folder) {
        var file = new ByteArrayOutputStream();
        try (Backup backup = Backup.open(one.database(), InstantSource.system())) {
            Stream.generate(backup::nextPiece)
                    .takeWhile(Optional::isPresent)
                    .forEach(piece -> file.writeBytes(piece.orElseThrow()));
        }
        one.close();
        Restore.into(
                new Restore.Target(folder, new NodeId("n1"), "", false), new ByteArrayInputStream(file.toByteArray()));
        one = TestNode.withSampleData(folder);
    }
}
