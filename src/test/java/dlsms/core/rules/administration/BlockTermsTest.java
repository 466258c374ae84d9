package dlsms.core.rules.administration;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.Block;
import dlsms.core.model.BlockCause;
import dlsms.core.model.Cause;
import dlsms.core.model.ImportedDates;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Role;
import dlsms.core.notification.PersonalNotices;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.feature.settings.TimeZones;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the reason and the end of a block, and what it does to reservations. */
class BlockTermsTest {

    private Campus campus = new Campus();

    private static UserChange block(Optional<Instant> until, boolean cancels) {
        return UserChange.NONE.withBlocked(Optional.of(true)).with(new UserChange.BlockOptions(until, cancels));
    }

    private void changeAnn(UserChange change, String reason) {
        campus.library.does(Library.STAFF.withReason(reason), new LibraryCommand.ChangeUser(campus.ann.id(), change));
    }

    private AccountDetails ann() {
        return campus.library.state.user(campus.ann.id()).orElseThrow().details();
    }

    @Test
    void blockEndsByItselfAndTheUserIsTold() {
        List<PersonalNotice> notices = new ArrayList<>();
        campus.library.setEntryListener(entry -> notices.addAll(PersonalNotices.forMessages(entry)));
        Optional<Instant> end = Optional.of(campus.at("12:00"));
        changeAnn(block(end, false), "Noise");
        assertThat(ann().access().block()).isEqualTo(new Block("Noise", end));
        assertThat(campus.library.state.nextDeadline()).isEqualTo(end);

        campus.waitsUntil("11:59");
        refused(Refusal.BLOCKED, campus.ann.reserves(DESK, campus.from("14:00", "15:00")));
        campus.ticksUntil("12:00");

        assertThat(ann().access().block()).isEqualTo(Block.NONE);
        assertThat(notices)
                .extracting(PersonalNotice::kind)
                .containsExactly(PersonalNotice.Kind.BLOCKED, PersonalNotice.Kind.UNBLOCKED);
        accepted(campus.ann.reserves(DESK, campus.from("14:00", "15:00")));
    }

    @Test
    void blockThatIsSetAgainKeepsItsReasonAndLosesItsEnd() {
        changeAnn(block(Optional.of(campus.at("12:00")), false), "Noise");
        changeAnn(block(Optional.empty(), false), "");

        assertThat(ann().access().block()).isEqualTo(new Block("Noise", Optional.empty()));
        assertThat(campus.library.state.nextDeadline()).isEmpty();
    }

    @Test
    void userIsToldOfEachEnd() {
        List<PersonalNotice> notices = new ArrayList<>();
        campus.library.setEntryListener(entry -> notices.addAll(PersonalNotices.forMessages(entry)));
        Optional<Instant> end = Optional.of(campus.at("12:00"));

        changeAnn(block(end, false), "Noise");
        changeAnn(block(end, false), "Much noise");
        changeAnn(block(Optional.empty(), false), "");

        assertThat(notices).extracting(PersonalNotice::until).containsExactly(end, Optional.empty());
    }

    @Test
    void reasonOfAGuestsBlockIsNotForTheHost() {
        List<PersonalNotice> notices = new ArrayList<>();
        campus.ann.confirms(accepted(campus.ben.reserves(Campus.ROOM, campus.from("14:00", "15:00"), campus.ann)));
        campus.library.setEntryListener(entry -> notices.addAll(PersonalNotices.forMessages(entry)));

        changeAnn(block(Optional.empty(), false), "Noise");

        assertThat(notices)
                .filteredOn(notice -> notice.user().equals(campus.ben.id()))
                .isNotEmpty()
                .allMatch(notice -> notice.reason().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void studentWhoHasLeftStaysBlockedAfterTheEnd(boolean isImportedFirst) {
        String id = campus.library.state.user(campus.ann.id()).orElseThrow().studentId();
        var row = new LibraryCommand.UserRow(
                id, UserChange.NONE, "", new TreeMap<>(Map.of(BlockCause.STATUS, true)), ImportedDates.NONE, false);
        List<Runnable> steps = List.of(
                () -> campus.library.does(new LibraryCommand.ImportUsers(List.of(row), 0)),
                () -> changeAnn(block(Optional.of(campus.at("12:00")), false), "Noise"));
        (isImportedFirst ? steps : steps.reversed()).forEach(Runnable::run);

        campus.ticksUntil("12:00");

        assertThat(ann().isBlocked()).isTrue();
        assertThat(ann().access().block()).isEqualTo(Block.NONE);
        assertThat(ann().access().importedBlocks()).containsExactly(BlockCause.STATUS);
    }

    @Test
    void importedDatesEndAndBeginBlocksByThemselves() {
        importAnnsDates("10:00", "12:00");

        campus.ticksUntil("09:59");
        refused(Refusal.BLOCKED, campus.ann.reserves(DESK, campus.from("11:00", "12:00")));
        campus.ticksUntil("10:00");
        accepted(campus.ann.reserves(DESK, campus.from("11:00", "12:00")));
        refused(Refusal.ACCOUNT_NOT_VALID_THEN, campus.ann.reserves(DESK, campus.from("12:00", "13:00")));
        refused(Refusal.ACCOUNT_NOT_VALID_THEN, campus.ann.waitsFor(DESK, campus.from("12:00", "13:00")));

        campus.ticksUntil("12:00");
        assertThat(ann().access().importedBlocks()).containsExactly(BlockCause.VALID_UNTIL);
        changeAnn(UserChange.NONE.withBlocked(Optional.of(false)), "");
        accepted(campus.ann.reserves(DESK, campus.from("14:00", "15:00")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Europe/Berlin", "America/New_York", "Pacific/Kiritimati"})
    void importedDatesKeepTheirLocalTimesIfTheTimeZoneIsSetLater(String zone) {
        LocalDate day =
                LocalDate.ofInstant(campus.library.now(), ZoneOffset.UTC).plusDays(2);
        importAnnsDates(day + " 00:00", day.plusDays(1) + " 00:00");
        setTimeZone("Pacific/Honolulu");
        campus.library.tick();

        List<PersonalNotice> notices = new ArrayList<>();
        campus.library.setEntryListener(entry -> notices.addAll(PersonalNotices.forMessages(entry)));
        setTimeZone(zone);
        assertThat(campus.library.restarted(Policy.DEFAULT).state.nextDeadline())
                .isEqualTo(campus.library.state.nextDeadline())
                .get()
                .matches(campus.library.now()::isAfter);
        campus.library.tick();

        Instant midnight = day.atStartOfDay(ZoneId.of(zone)).toInstant();
        assertThat(campus.library.state.nextDeadline()).contains(midnight);
        assertThat(campus.causes()).endsWith(Cause.OPENING_HOURS_SET, Cause.ACCOUNT_DATES_CONVERTED);
        assertThat(notices).extracting(PersonalNotice::until).containsExactly(Optional.of(midnight));
        campus.waitsUntil(midnight);
        assertThat(ann().isBlocked()).isFalse();
        assertThat(ann().access().importedDates().validUntilTime())
                .contains(day.plusDays(1).atStartOfDay(ZoneId.of(zone)).toInstant());
    }

    private void setTimeZone(String name) {
        var zone = new LibraryCommand.UsualHours(TimeZones.offsetTable(name, campus.library.now()), new TreeMap<>());
        campus.library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL, Optional.of(zone), new TreeMap<>(), new TreeSet<>(), false));
    }

    @Test
    void importedDatesLeaveABlockByStaffAlone() {
        importAnnsDates("10:00", "12:00");
        changeAnn(block(Optional.empty(), false), "Noise");

        campus.ticksUntil("12:00");

        assertThat(ann().isBlockedByStaff()).isTrue();
        assertThat(campus.library.state.nextDeadline()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void liftingABlockByStaffLeavesAnExpiryThatHasPassedMeanwhile(boolean hasEnd) {
        importAnnsDates("10:00", "12:00");
        changeAnn(block(hasEnd ? Optional.of(campus.at("18:00")) : Optional.empty(), false), "Noise");
        campus.ticksUntil("12:00");

        changeAnn(UserChange.NONE.withBlocked(Optional.of(false)), "");

        refused(Refusal.BLOCKED, campus.ann.reserves(DESK, campus.from("14:00", "15:00")));
        assertThat(ann().access().block()).isEqualTo(Block.NONE);
        assertThat(ann().access().importedBlocks()).containsExactly(BlockCause.VALID_UNTIL);

        changeAnn(UserChange.NONE.withBlocked(Optional.of(false)), "");
        accepted(campus.ann.reserves(DESK, campus.from("14:00", "15:00")));
    }

    @Test
    void importedDatesDoNotBlockSomebodyWhoHasJoinedTheStaff() {
        importAnnsDates("09:00", "12:00");
        campus.ticksUntil("09:00");
        changeAnn(UserChange.ofBasicFields(Optional.empty(), Optional.of(Role.STAFF), Optional.empty()), "");

        campus.ticksUntil("12:00");

        assertThat(ann().isBlocked()).isFalse();
        assertThat(campus.library.state.nextDeadline()).isEmpty();
    }

    @Test
    void guestCannotConfirmAMeetingAfterTheirAccountExpires() {
        importAnnsDates("09:00", "12:00");
        campus.ticksUntil("09:00");
        var early = accepted(campus.ben.reserves(Campus.ROOM, campus.from("10:00", "11:00"), campus.ann));
        var late = accepted(campus.ben.reserves(Campus.ROOM, campus.from("14:00", "15:00"), campus.ann));

        accepted(campus.ann.confirms(early));
        refused(Refusal.ACCOUNT_NOT_VALID_THEN, campus.ann.confirms(late));
    }

    @Test
    void userIsToldWhenTheLastBlockEndsUnlessTheAccountExpiresFirst() {
        List<PersonalNotice> notices = new ArrayList<>();
        campus.library.setEntryListener(entry -> notices.addAll(PersonalNotices.forMessages(entry)));

        importAnnsDates("10:00", "15:00");
        for (String end : List.of("09:00", "12:00", "15:00")) {
            changeAnn(block(Optional.of(campus.at(end)), false), "Noise");
        }

        assertThat(notices)
                .extracting(PersonalNotice::until)
                .containsExactly(
                        Optional.of(campus.at("10:00")),
                        Optional.of(campus.at("10:00")), // the first block by staff, with its reason
                        Optional.of(campus.at("12:00")),
                        Optional.empty());
    }

    private void importAnnsDates(String blockedUntil, String validUntil) {
        String id = campus.library.state.user(campus.ann.id()).orElseThrow().studentId();
        var blocks = new TreeMap<>(Map.of(BlockCause.BLOCKED_UNTIL, true, BlockCause.VALID_UNTIL, false));
        var dates = new ImportedDates(
                Optional.of(campus.at(validUntil).atOffset(ZoneOffset.UTC)),
                Optional.of(campus.at(blockedUntil).atOffset(ZoneOffset.UTC)));
        var row = new LibraryCommand.UserRow(id, UserChange.NONE, "", blocks, dates, false);
        campus.library.does(new LibraryCommand.ImportUsers(List.of(row), 0));
    }

    @Test
    void reservationsEndOnlyIfStaffAskForIt() {
        campus.library.checkIn(accepted(campus.ann.reserves(DESK, campus.from("08:00", "10:00"))));
        accepted(campus.ann.reserves(DESK, campus.from("14:00", "15:00")));
        campus.waitsUntil("09:00");

        changeAnn(block(Optional.empty(), false), "");
        assertThat(campus.open(campus.ann)).hasSize(2);

        changeAnn(block(Optional.empty(), true), "");
        assertThat(campus.open(campus.ann)).isEmpty();
        assertThat(ann().allNoShows()).isEmpty();
    }

    @Test
    void anEarlierEndIsAsSensitiveAsUnblocking() {
        changeAnn(block(Optional.of(campus.at("12:00")), false), "");
        var user = campus.library.state.user(campus.ann.id()).orElseThrow();

        assertThat(block(Optional.of(campus.at("11:00")), false).changesAccess(user))
                .isTrue();
        assertThat(block(Optional.of(campus.at("13:00")), false).changesAccess(user))
                .isFalse();
    }

    @Test
    void nothingNewIsStoredDuringAnUpgrade() {
        campus = new Campus(Level.OLDEST);
        changeAnn(block(Optional.empty(), false), "Noise");

        assertThat(ann().isBlocked()).isTrue();
        assertThat(ann().access().block()).isEqualTo(Block.NONE);
        assertThat(new LibraryCommand.ChangeUser(campus.ann.id(), block(Optional.empty(), true)).requiredLevel())
                .isEqualTo(Level.SEVEN);
    }
}
