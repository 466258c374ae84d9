package dlsms.feature.imports;

import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.command.ImportReservations;
import dlsms.core.seat.state.SeatSchedule;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.ReservationId;
import dlsms.integration.sheet.SheetFile;
import dlsms.service.Call;
import dlsms.service.CallTimes;
import dlsms.service.Exports;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Imports and exports reservations. Rows are compared with the history, and then added in batches. Thread-safe. */
public final class ReservationImports {

    private static final Logger LOG = LoggerFactory.getLogger(ReservationImports.class);

    private final Gateway gateway;
    private final ImportQueue queue;

    public ReservationImports(Gateway gateway, ImportQueue queue) {
        this.queue = queue;
        this.gateway = gateway;
    }

    /**
     * What staff have decided after a preview.
     *
     * @param skipConflicts whether to leave out future rows that break a rule
     * @param removeMissing whether to delete reservations that were imported before their end and that the file lacks
     *     in its period
     * @param removeAllMissing whether to also delete those outside its period that have not begun
     */
    public record Choices(boolean skipConflicts, boolean removeMissing, boolean removeAllMissing) {

        static final Choices USUAL = new Choices(false, false);

        public Choices(boolean skipConflicts, boolean removeMissing) {
            this(skipConflicts, removeMissing, false);
        }
    }

    /**
     * Imports the file, unless it contains an error that may not be skipped.
     *
     * @param validateOnly whether to validate only, without adding anything
     */
    public CompletableFuture<Result<ImportReport>> take(
            Call call, Upload upload, boolean validateOnly, Choices choices) {
        var source = new TableSource("RESERVATIONS", ReservationColumns.READER, ReservationTable::isNote);
        return queue.submit(
                call,
                source.kind(),
                upload,
                List.of(choices),
                validateOnly,
                job -> source.take(
                        job,
                        table -> ReservationTable.lacking(table)
                                .map(ImportReport::unreadable)
                                .orElseGet(() -> take(job, table, validateOnly, choices))));
    }

    /** @param excel true for an Excel workbook, false for CSV */
    CompletableFuture<Result<byte[]>> export(Call call, ReservationExport.Days days, boolean excel) {
        return queue.export(
                        call,
                        job -> new ReservationExport(job.read(ReservationData::of), days)
                                .file(gateway.machine(), excel))
                .thenCompose(file -> Exports.recorded(gateway, call.within(CallTimes.MAX), "reservations", file));
    }

    private ImportReport take(ImportJob job, SheetFile.Table table, boolean validateOnly, Choices choices) {
        ReservationData known = job.read(ReservationData::of);
        Preview preview = preview(job, table, known, gateway.now(), choices);
        if (validateOnly || !preview.report().isValid()) {
            return preview.report();
        }
        write(job, preview, known.last());
        ImportReport.Review review = preview.report().review();
        LOG.info(
                "event=reservations-imported withdrawn={} nameless={} conflicts={} skipped={}",
                preview.withdrawn().size(),
                review.nameless(),
                review.count(),
                review.leftOut());
        return preview.report().done(List.of());
    }

    private record Preview(NewReservations rows, List<StoredReservation> withdrawn, ImportReport report) {}

    /** @param isOutside whether it lies outside the period from the file's first start to its last end */
    private record Missing(StoredReservation stored, boolean isOutside, boolean isDeleted) {

        boolean isKeptOutside() {
            return isOutside && !isDeleted;
        }
    }

    private Preview preview(ImportJob job, SheetFile.Table table, ReservationData known, Instant now, Choices choices) {
        var cells = job.cells(known.calendars());
        List<SeatSchedule> seats = known.seats().seats();
        var names = new KnownNames(
                known.users(), seats.stream().map(SeatSchedule::seat).toList(), cells);
        boolean isFullImport = gateway.has(Behaviour.FULL_RESERVATION_IMPORTS);
        Optional<ReservationPeople> people =
                isFullImport ? Optional.of(new ReservationPeople(known.users(), names, cells)) : Optional.empty();
        var reader = new ReservationTable(table, names, people, known.calendars(), now, cells);
        if (reader.isOwnExport() && !isFullImport) {
            cells.problem("an export of reservations can be imported only after the upgrade is complete");
        }
        List<ReservationRow> read = read(job, table, reader);
        List<ReservationRow> kept =
                read.stream().filter(entry -> !known.isTooOld(entry, now)).toList();
        var totals = new CountedDays(gateway.machine().history(), known.calendars());
        List<ReservationRow> uncounted = kept.stream()
                .filter(entry -> !totals.include(entry.seat(), entry.slot()))
                .toList();
        var rows = new NewReservations(
                uncounted,
                isFullImport,
                reader.hasStatus(),
                reader.isOwnExport() ? Optional.of(new ExportedRows(known.users())) : Optional.empty());
        List<Missing> missing = compare(rows, known, totals, now, choices, job.skipped());
        List<StoredReservation> withdrawn = Stream.concat(
                        rows.outdated(),
                        missing.stream().filter(Missing::isDeleted).map(Missing::stored))
                .toList();
        ImportReport.Review review = new ReservationReview(rows, withdrawn, now, choices.skipConflicts())
                .run(job, cells)
                .withMissingOutside(
                        (int) missing.stream().filter(Missing::isOutside).count());
        String tooOld = without(
                read.size() - kept.size(),
                "that are older than the " + known.retention().days() + " days for which history is kept");
        String counted = without(kept.size() - uncounted.size(), "of days that are in the totals already");
        String assumed = reader.hasStatus() ? "" : ", without a status column, so new rows count as confirmed";
        return new Preview(
                rows,
                withdrawn,
                report(table, tooOld + counted + assumed, rows, missing, known, cells)
                        .with(review));
    }

    private static String without(int rows, String which) {
        return rows == 0 ? "" : ", without " + rows + " rows " + which;
    }

    private static List<ReservationRow> read(ImportJob job, SheetFile.Table table, ReservationTable reader) {
        List<ReservationRow> read = new ArrayList<>();
        for (int at = 0; at < table.lines().size(); at++) {
            job.at(ImportProgress.Step.CHECKING, at, table.lines().size());
            reader.read(table.lines().get(at)).ifPresent(read::add);
        }
        return read;
    }

    /** Compares the rows with the existing reservations, and returns those that the file should have but lacks. */
    private List<Missing> compare(
            NewReservations rows,
            ReservationData known,
            CountedDays totals,
            Instant now,
            Choices choices,
            SkippedRows skipped) {
        if (rows.all().isEmpty()) {
            return List.of();
        }
        ReservationRow first = rows.all().getFirst();
        known.scan(gateway.machine(), Micros.toInstant(Math.min(first.start(), Micros.of(now))), rows::compare);
        long until = rows.all().stream().mapToLong(ReservationRow::end).max().orElseThrow();
        Set<String> branches =
                rows.all().stream().map(each -> each.seat().branch()).collect(Collectors.toSet());
        List<Missing> missing = new ArrayList<>();
        // A row that was skipped for an overlap must not replace the row that was imported instead.
        for (StoredReservation each :
                rows.match(stored -> known.seatOf(stored).branch(), !skipped.isFileOfSkippedRows())) {
            boolean isOutside = each.end() <= first.start() || each.start() >= until;
            // A file of upcoming bookings says nothing about those that have begun outside its period.
            boolean hasBegunOutside = each.start() <= Micros.of(now)
                    && (isOutside || each.start() < first.start() && each.end() > Micros.of(now));
            boolean isMissing = skipped.canFindMissing()
                    && each.wasOpen()
                    && each.isReplaceable()
                    && !hasBegunOutside
                    && branches.contains(known.seatOf(each).branch())
                    && !totals.include(known.seatOf(each), each.slot());
            boolean isDeleted = isMissing && (choices.removeAllMissing() || choices.removeMissing() && !isOutside);
            if (isMissing) {
                missing.add(new Missing(each, isOutside, isDeleted));
            }
            if (!isDeleted) {
                rows.keep(each);
            }
        }
        return missing;
    }

    private static ImportReport.Change missing(Missing missing, ReservationData known) {
        StoredReservation stored = missing.stored();
        Seat seat = known.seatOf(stored);
        var start = stored.slot()
                .start()
                .atZone(ZoneId.of(known.calendars().at(seat).zone().zone()));
        return new ImportReport.Change(
                0,
                ImportReport.Kind.MISSING,
                "reservation " + stored.number() + " at " + new SeatTable().title(seat),
                start.toLocalDate() + " " + start.toLocalTime()
                        + (missing.isOutside() ? ", outside the file's period" : "")
                        + (missing.isDeleted() ? ", deleted" : ", kept"));
    }

    private static ImportReport report(
            SheetFile.Table table,
            String remark,
            NewReservations rows,
            List<Missing> missing,
            ReservationData known,
            TableRows cells) {
        Map<Boolean, List<ReservationRow>> byChanged = rows.pending()
                .sorted(Comparator.comparing(ReservationRow::row))
                .collect(Collectors.partitioningBy(each -> rows.earlier(each).isPresent()));
        List<ReservationRow> changed = byChanged.get(true);
        List<ReservationRow> added = byChanged.get(false);
        Stream<ImportReport.Change> written =
                Stream.concat(changed.stream(), added.stream()).map(each -> change(each, rows.earlier(each)));
        Map<Boolean, List<Missing>> byKept =
                missing.stream().collect(Collectors.partitioningBy(Missing::isKeptOutside));
        Stream<ImportReport.Change> first = byKept.get(false).stream().map(each -> missing(each, known));
        Stream<ImportReport.Change> last = byKept.get(true).stream().map(each -> missing(each, known));
        return ImportReport.checked(
                table.format() + remark,
                table.ignored(),
                Stream.concat(Stream.concat(first, written), last)
                        .limit(ImportReport.SHOWN_MAX)
                        .toList(),
                new ImportReport.Counts(
                        added.size(), changed.size(), rows.unchanged(), missing.size(), cells.problemCount()),
                cells.problems());
    }

    private static ImportReport.Change change(ReservationRow entry, Optional<StoredReservation> earlier) {
        String before = earlier.map(
                        old -> "reservation " + old.number() + ", " + entry.text(old.slot(), old.status()) + " → ")
                .orElse("");
        return new ImportReport.Change(
                entry.row(),
                earlier.isPresent() ? ImportReport.Kind.CHANGED : ImportReport.Kind.ADDED,
                entry.title(),
                before + entry.details());
    }

    /**
     * Proposes the batches one after the other. Before each batch, the rows are compared with the reservations added in
     * the meantime, so nothing is added twice even if another node imports the same file concurrently.
     *
     * @param compared the number of the newest reservation with which the rows have been compared
     */
    private void write(ImportJob job, Preview preview, int compared) {
        NewReservations rows = preview.rows();
        var withdrawn = new TreeSet<>(
                Comparator.comparingLong(StoredReservation::start).thenComparingInt(StoredReservation::number));
        withdrawn.addAll(preview.withdrawn());
        int total = (int) rows.pending().count();
        int last = compared;
        for (int done = 0; done < total || !withdrawn.isEmpty(); done += ImportJob.BATCH_ROWS) {
            job.at(ImportProgress.Step.WRITING, Math.min(done, total), total);
            last = compareWithNewer(job, rows, last);
            List<ReservationRow> batch = rows.take(ImportJob.BATCH_ROWS);
            List<ReservationId> ids = takeWithdrawn(withdrawn, batch, rows);
            while (ids.size() > ImportJob.BATCH_ROWS) {
                List<ReservationId> some =
                        ids.subList(ImportJob.BATCH_ROWS, Math.min(ids.size(), 2 * ImportJob.BATCH_ROWS));
                job.write(
                        new ImportReservations(List.of(), last, some),
                        UUID.randomUUID().toString());
                some.clear();
            }
            job.write(
                    new ImportReservations(
                            batch.stream().map(ReservationRow::wanted).toList(), last, ids),
                    UUID.randomUUID().toString());
        }
    }

    /** Removes and returns the reservations that a batch replaces or may overlap. An empty batch takes all. */
    private static List<ReservationId> takeWithdrawn(
            SortedSet<StoredReservation> withdrawn, List<ReservationRow> batch, NewReservations rows) {
        List<ReservationId> ids = new ArrayList<>();
        batch.forEach(entry -> rows.earlier(entry)
                .filter(withdrawn::remove)
                .ifPresent(old -> ids.add(new ReservationId(old.number()))));
        long end = batch.stream().mapToLong(ReservationRow::end).max().orElse(Long.MAX_VALUE);
        while (!withdrawn.isEmpty() && withdrawn.first().start() < end) {
            ids.add(new ReservationId(withdrawn.removeFirst().number()));
        }
        return ids;
    }

    /**
     * The reservations whose numbers are above a given number.
     *
     * @param past the ids of those that are no longer in memory
     */
    private record Newer(List<Reservation> live, List<ReservationId> past, int last) {

        static Newer of(SeatState state, int number) {
            int last = state.lastIds().reservation();
            List<ReservationId> ids = IntStream.rangeClosed(number + 1, last)
                    .mapToObj(ReservationId::new)
                    .toList();
            return new Newer(
                    ids.stream().flatMap(id -> state.reservation(id).stream()).toList(),
                    ids.stream().filter(id -> state.reservation(id).isEmpty()).toList(),
                    last);
        }
    }

    /** Compares the rows with the reservations above a number, and returns the newest number. */
    private int compareWithNewer(ImportJob job, NewReservations rows, int number) {
        Newer newer = job.read(state -> Newer.of(state, number));
        Stream<Reservation> past = newer.past().stream().flatMap(id -> gateway.machine().past(id).stream());
        if (Stream.concat(newer.live().stream(), past).anyMatch(rows::collidesWithNewer)) {
            throw new ImportJob.Stopped(new Failure.Rejected(Refusal.SEAT_TAKEN.rejected()));
        }
        return newer.last();
    }
}
