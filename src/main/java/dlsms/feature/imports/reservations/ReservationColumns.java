package dlsms.feature.imports.reservations;

import dlsms.core.model.Reservation.Status;
import dlsms.feature.imports.table.PeopleColumns;
import dlsms.feature.imports.table.SeatColumns;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.SheetReader;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The columns of a reservations table, with the titles and status values that booking systems use. */
final class ReservationColumns {

    static final Column DATE = column("date", "Day, Booking date, Reservation date, Datum, Tag, 日期, 预约日期")
            .asDates();

    static final Column START = column(
                    "start",
                    "Start time, Starts, Starts at, From, From time, Begin, Beginn, Von, Startzeit, Anfang, 开始, 开始时间")
            .asDates();

    static final Column END = column("end", "End time, Ends, Ends at, To, To time, Until, Ende, Bis, Endzeit, 结束, 结束时间")
            .asDates();

    static final Column STATUS =
            column("status", "State, Outcome, Booking status, Reservation status, Buchungsstatus, Ergebnis, 状态, 预约状态");

    static final Column CREATED = column(
                    "created",
                    "Created at, Create time, Booked, Booked at, Made, Erstellt, Erstellt am, Gebucht, Gebucht am,"
                            + " 创建时间, 提交时间")
            .asDates();

    static final Column CHECKED_IN = column(
                    "checked_in",
                    "Checked in at, Check-in, Check-in time, Arrived, Eingecheckt, Eingecheckt am, Ankunft, 签到时间")
            .asDates();

    static final Column CHECKED_OUT = column("checked_out", "Checked out at, Check-out time, Ausgecheckt am, 签退时间")
            .ignoredIfAmbiguous()
            .asDates();

    static final Column SOURCE_ID = column(
                    "source_id", "Booking ID, Booking number, Reservation ID, Reference number, Buchungsnummer, 预约编号")
            .asDisplayedText();

    static final Column PARTY_SIZE = Column.of("party_size").ignoredIfAmbiguous();
    static final Column CONTINUED = Column.of("continued_by_move").ignoredIfAmbiguous();
    static final Column RELEASED = Column.of("seat_released").ignoredIfAmbiguous();
    static final Column PROOF = Column.of("check_in_proof").ignoredIfAmbiguous();

    /** Exported for people to read. An import ignores it. */
    static final Column ROOM_ANSWER = Column.of("room_answer");

    static final SheetReader READER = new SheetReader(
            List.of(
                    PeopleColumns.STUDENT_ID,
                    PeopleColumns.EMAIL.ignoredIfAmbiguous(),
                    PeopleColumns.CARD.ignoredIfAmbiguous(),
                    PeopleColumns.NAME.ignoredIfAmbiguous(),
                    SOURCE_ID.ignoredIfAmbiguous(),
                    SeatColumns.BRANCH,
                    SeatColumns.AREA,
                    SeatColumns.LABEL,
                    SeatColumns.NUMBER,
                    DATE,
                    START,
                    END,
                    STATUS,
                    CREATED,
                    CHECKED_IN,
                    PROOF,
                    RELEASED,
                    CONTINUED,
                    PARTY_SIZE,
                    CHECKED_OUT),
            START);

    private static final Pattern NON_LETTERS = Pattern.compile("[^\\p{L}]");
    private static final Map<String, Status> STATUSES_BY_WORD = new HashMap<>();

    static {
        addStatusWords(Status.CONFIRMED, "confirmed, booked, reserved, bestätigt, gebucht, reserviert, 已确认, 已预约");
        addStatusWords(
                Status.CONFIRMED, "confirmé, confirmée, confirmado, confirmada, confermato, confermata, bevestigd");
        addStatusWords(
                Status.COMPLETED,
                "completed, complete, used, attended, finished, ended, done, checked in, checked out");
        addStatusWords(
                Status.COMPLETED,
                "abgeschlossen, beendet, genutzt, wahrgenommen, erschienen, eingecheckt, ausgecheckt");
        addStatusWords(Status.COMPLETED, "已完成, 完成, 已结束, 已使用, 已签到, 已签退, 已履约");
        addStatusWords(
                Status.NO_SHOW,
                "no-show, missed, absent, not attended, nicht erschienen, nicht wahrgenommen, verfallen");
        addStatusWords(Status.NO_SHOW, "未到, 未签到, 爽约, 违约, 已违约");
        addStatusWords(
                Status.CANCELLED, "cancelled, canceled, cancelled by user, cancelled by admin, cancelled by staff");
        addStatusWords(Status.CANCELLED, "storniert, abgesagt, 已取消, 取消");
        addStatusWords(Status.CANCELLED, "annulé, annulée, cancelado, cancelada, annullato, annullata, geannuleerd");
    }

    private ReservationColumns() {}

    private static Column column(String name, String titles) {
        return Column.of(name, titles.split(", "));
    }

    private static void addStatusWords(Status status, String words) {
        Stream.of(words.split(", ")).forEach(word -> STATUSES_BY_WORD.put(normalize(word), status));
    }

    /** Returns the status that the text names, or empty if it names none. */
    static Optional<Status> parseStatus(String text) {
        return Optional.ofNullable(STATUSES_BY_WORD.get(normalize(text)));
    }

    static String cellText(Status status) {
        return status.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String normalize(String word) {
        return NON_LETTERS
                .matcher(Normalizer.normalize(word, Normalizer.Form.NFKC))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }
}
