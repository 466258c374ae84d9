package dlsms.feature.imports.seats;

import static dlsms.feature.imports.table.SeatColumns.ACTIVE;
import static dlsms.feature.imports.table.SeatColumns.AREA;
import static dlsms.feature.imports.table.SeatColumns.BRANCH;
import static dlsms.feature.imports.table.SeatColumns.LABEL;
import static dlsms.feature.imports.table.SeatColumns.NUMBER;

import dlsms.core.model.OwnFeatures;
import dlsms.core.model.Policy;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatQuantity;
import dlsms.core.model.SeatText;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.core.model.value.Excerpt;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.TypedText;
import dlsms.feature.imports.table.ActiveStatusWords;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.MangledNumbers;
import dlsms.feature.imports.table.RecordTable;
import dlsms.feature.imports.table.SeatColumns;
import dlsms.feature.imports.table.TableSource;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.RemarkLines;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import dlsms.integration.sheet.dates.DateTimeCells;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A spreadsheet of seats. The columns {@code people} and {@code group_room} take precedence over a capacity. */
public final class SeatTable implements RecordTable<LibraryCommand.SeatRow, Seat> {

    private static final Column POWER = Column.of("power", "Socket", "Strom", "Steckdose", "电源", "插座");
    private static final Column MONITOR = Column.of("monitor", "Screen", "Bildschirm", "显示器");
    private static final Column CLOSED = Column.of("closed", "Maintenance", "Gesperrt", "Geschlossen", "关闭")
            .withFallbackTitles("Inactive", "Inaktiv");

    /**
     * The column in which LibCal gives the type of a space. A space of the type "container" holds seats and is never
     * booked as a whole, so its row is skipped.
     */
    private static final Column LIBCAL_SPACE_TYPE =
            Column.withTitlesOnly("container", "Type (B/C)").ignoredIfAmbiguous();

    /** The number of people, as other systems list it: more than one implies a group room, and 0 means unknown. */
    private static final Column CAPACITY = Column.of("capacity", "Kapazität", "容量", "容纳人数")
            .withFallbackTitles("Maximum Capacity", "Max Capacity")
            .ignoredIfAmbiguous();

    private static final Column CLOSED_FROM = Column.of(
                    "closed_from", "Closed from", "Gesperrt ab", "Gesperrt von", "关闭开始")
            .asDates();
    private static final Column CLOSED_UNTIL =
            Column.of("closed_until", "Closed until", "Gesperrt bis", "关闭结束").asDates();
    private static final Column CLOSED_ZONE = Column.of("closed_zone");
    private static final Column CLOSED_REASON =
            Column.of("closed_reason", "Reason", "Reason for closing", "Grund", "Sperrgrund", "原因");
    static final Column RETIRED = Column.of("retired", "Removed", "Ausgemustert", "Entfernt", "停用");
    private static final Column PLAN_X = Column.of("plan_x", "x", "Plan x");
    private static final Column PLAN_Y = Column.of("plan_y", "y", "Plan y");
    private static final SortedMap<SeatFeature, Column> FEATURE_COLUMNS = new TreeMap<>(Map.of(
            SeatFeature.WINDOW,
            Column.of("window", "Fenster", "Fensterplatz", "靠窗"),
            SeatFeature.QUIET,
            Column.of("quiet", "Silent", "Ruhig", "Still", "安静"),
            SeatFeature.ACCESSIBLE,
            Column.of("accessible", "Wheelchair", "Barrierefrei", "Rollstuhl", "无障碍"),
            SeatFeature.STANDING,
            Column.of("standing", "Stehplatz", "Höhenverstellbar", "站立")));

    /** Follows the texts in an export, unlike the other features, because programs may read columns by position. */
    private static final Column GROUP_ROOM = Column.of("group_room", "Group room", "Gruppenraum", "研讨室");

    private static final SortedMap<SeatQuantity, Column> QUANTITY_COLUMNS = new TreeMap<>(
            Map.of(SeatQuantity.PEOPLE, Column.of("people", "Places", "Persons", "Personen", "Plätze", "人数")));

    private static final SortedMap<SeatText, Column> TEXT_COLUMNS =
            new TreeMap<>(Map.of(SeatText.NOTE, Column.of("note", "Seat note", "Hinweis", "座位说明")));

    private static final List<Column> BUILT_IN_COLUMNS = Stream.of(
                    Stream.of(BRANCH, AREA, LABEL, NUMBER, POWER, MONITOR, CLOSED, RETIRED),
                    QUANTITY_COLUMNS.values().stream(),
                    Stream.of(PLAN_X, PLAN_Y, CLOSED_FROM, CLOSED_UNTIL, CLOSED_REASON),
                    FEATURE_COLUMNS.values().stream(),
                    TEXT_COLUMNS.values().stream(),
                    Stream.of(GROUP_ROOM, CAPACITY, ACTIVE, CLOSED_ZONE, LIBCAL_SPACE_TYPE))
            .flatMap(columns -> columns)
            .toList();

    private static final List<Column> NUMERIC_COLUMNS = Stream.concat(
                    Stream.of(NUMBER, PLAN_X, PLAN_Y, CAPACITY), QUANTITY_COLUMNS.values().stream())
            .toList();

    /** The maximum number of rows, which leaves room for retired seats. */
    private static final int ROWS_MAX = 50_000;

    private static final Pattern POSITIVE_INTEGER = Pattern.compile("[1-9][0-9]{0,8}");

    /** Matches seat labels such as "Row 3", which would otherwise be mistaken for remarks. */
    private static final Pattern ROW_LABEL = Pattern.compile("(?:row|stand) [^:.]+", Pattern.CASE_INSENSITIVE);

    /**
     * Matches a damaged column title in an export from the LibreBooking system. The export's last title lacks its
     * closing quotation mark, so spreadsheet programs read the next row as part of that title.
     */
    private static final Pattern MERGED_TITLE =
            Pattern.compile("Maximum Concurrent Reservations .+", Pattern.CASE_INSENSITIVE);

    private final SortedMap<SeatFeature, Column> ownColumns;
    private final DateTimeCells dateParser;
    private final PlaceDirectory places;

    /** Creates a table with only the built-in columns. */
    public SeatTable() {
        this(new TreeMap<>(), new DateTimeCells(), PlaceDirectory.EMPTY);
    }

    private SeatTable(SortedMap<SeatFeature, Column> ownColumns, DateTimeCells dateParser, PlaceDirectory places) {
        this.ownColumns = ownColumns;
        this.dateParser = dateParser;
        this.places = places;
    }

    /**
     * Adds a column for each of the library's own features. Its title is the feature's id, or one of its names that no
     * other column has.
     */
    private SeatTable(OwnFeatures features, PlaceDirectory places) {
        this(new TreeMap<>(), new DateTimeCells(), places);
        var candidates = new TreeMap<SeatFeature, Column>();
        features.all()
                .forEach((feature, names) -> candidates.put(
                        feature,
                        Column.of(feature.fieldName())
                                .withFallbackTitles(
                                        Stream.concat(Stream.of(names.name()), names.translations().values().stream())
                                                .toArray(String[]::new))));
        Map<String, Long> usesByTitle = Stream.concat(BUILT_IN_COLUMNS.stream(), candidates.values().stream())
                .flatMap(column -> Stream.concat(column.titles().stream(), column.fallbackTitles().stream()))
                .collect(Collectors.groupingBy(title -> title, Collectors.counting()));
        candidates.forEach((feature, column) -> ownColumns.put(
                feature,
                column.withFallbackTitles(column.fallbackTitles().stream()
                        .filter(title -> !title.isEmpty() && usesByTitle.get(title) == 1)
                        .toArray(String[]::new))));
    }

    @Override
    public SeatTable forLibrary(LibraryState state) {
        return new SeatTable(state.ownFeatures(), state.places().directory());
    }

    @Override
    public SeatTable forFile(SheetFile.Table file, LocalDate today) {
        return new SeatTable(ownColumns, file.dateParser(CLOSED_FROM, CLOSED_UNTIL), places);
    }

    @Override
    public TableSource source() {
        List<Column> columns = Stream.concat(BUILT_IN_COLUMNS.stream(), ownColumns.values().stream())
                .toList();
        return new TableSource(
                "SEATS",
                new SheetReader(columns, BRANCH),
                this::isRemarkLine,
                (table, mapping) -> withoutContainers(table));
    }

    private static SheetFile.Table withoutContainers(SheetFile.Table table) {
        return table.withoutRows(
                line -> line.cell(LIBCAL_SPACE_TYPE).equalsIgnoreCase("C")
                        || CellReader.parseBoolean(line.cell(LIBCAL_SPACE_TYPE)).orElse(false),
                line -> " (the container '" + Excerpt.of(line.cell(LABEL)) + "')");
    }

    @Override
    public Optional<String> checkTable(SheetFile.Table table) {
        if (table.lines().size() > ROWS_MAX) {
            return Optional.of("a table of seats has at most " + ROWS_MAX + " rows");
        }
        return table.titles().keySet().stream()
                .filter(MERGED_TITLE.asMatchPredicate())
                .findFirst()
                .map(any -> "the first resource has become part of the header row: import LibreBooking's file"
                        + " without saving it in a spreadsheet")
                .or(() -> Stream.of(BRANCH, AREA)
                        .filter(column -> !table.columns().contains(column.name()))
                        .findFirst()
                        .map(column -> "the column '" + column.displayName()
                                + "' is missing: match a column to it, or enter one value for all rows"));
    }

    @Override
    public boolean isRemarkLine(SheetFile.Line line) {
        if (line.cells().containsKey(BRANCH.name())) {
            return RemarkLines.isRemark(line, BRANCH);
        }
        Column key = line.cell(LABEL).isEmpty() ? NUMBER : LABEL;
        return RemarkLines.isRemark(line, key)
                && !ROW_LABEL.matcher(line.cell(key)).matches();
    }

    @Override
    public SheetFile.Table prepare(SheetFile.Table file, List<Seat> existing) {
        return ExportedSeats.withoutNewNumbers(file, existing.size());
    }

    @Override
    public Optional<String> allOrNothingReason(SheetFile.Table file, List<Seat> existing) {
        return file.lines().size() > existing.size() && ExportedSeats.isCompleteExport(file)
                ? Optional.of(
                        "no row of this export can be skipped, because the seats after it would get other numbers")
                : Optional.empty();
    }

    @Override
    public SheetFile.Line repair(SheetFile.Line line) {
        SheetFile.Line repaired = line;
        for (Column column : NUMERIC_COLUMNS) {
            repaired = repaired.with(column, MangledNumbers.repairNumber(line.cell(column)));
        }
        String active = line.cell(ACTIVE);
        return repaired.with(
                ACTIVE, ActiveStatusWords.parse(active).map(String::valueOf).orElse(active));
    }

    @Override
    public LibraryCommand.SeatRow parseRow(SheetFile.Line line, CellReader reader) {
        String branch = reader.readRequiredText(line, BRANCH, TextRule.BRANCH);
        String area = reader.readRequiredText(line, AREA, TextRule.AREA);
        Optional<String> label = reader.readText(line, LABEL, TextRule.LABEL);
        String number = line.cell(NUMBER);
        boolean isNumber = POSITIVE_INTEGER.matcher(number).matches();
        if (!number.isEmpty() && !isNumber) {
            reader.reportProblem(line, NUMBER, "'" + number + "' is not an internal seat number");
        }
        if (number.isEmpty() && label.isEmpty()) {
            reader.reportProblem(line, LABEL, "the label is missing: give each seat one, such as A12");
        }
        reader.requireUnique(line, NUMBER, number);
        Optional<Boolean> retired = reader.parseBoolean(line, RETIRED);
        if (!retired.orElse(false)) { // retired seats may share a label
            reader.requireUnique(
                    line, LABEL, label.map(text -> placeKey(branch, area, text)).orElse(""));
        }
        SortedMap<SeatFeature, Boolean> features = readFeatures(line, reader);
        SortedMap<SeatQuantity, Integer> quantities = readQuantities(line, reader);
        if (!quantities.containsKey(SeatQuantity.PEOPLE) && !line.cell(CAPACITY).equals("0")) {
            Optional<Integer> capacity = readPositiveInt(line, CAPACITY, SeatQuantity.PEOPLE.max(), reader);
            capacity.ifPresent(people -> quantities.put(SeatQuantity.PEOPLE, people));
            if (capacity.orElse(1) > 1) {
                features.putIfAbsent(SeatFeature.GROUP_ROOM, true);
            }
        }
        var change = new SeatChange(
                label,
                reader.parseBoolean(line, POWER),
                reader.parseBoolean(line, MONITOR),
                reader.parseBoolean(line, CLOSED)
                        .or(() -> reader.parseBoolean(line, ACTIVE).map(active -> !active)),
                features,
                quantities,
                readClosure(line, new Scope(branch, area), reader),
                readPosition(line, reader),
                retired,
                Optional.empty(),
                readTexts(line, reader));
        return new LibraryCommand.SeatRow(
                isNumber ? Optional.of(new SeatId(Integer.parseInt(number))) : Optional.empty(), branch, area, change);
    }

    private SortedMap<SeatFeature, Boolean> readFeatures(SheetFile.Line line, CellReader reader) {
        SortedMap<SeatFeature, Boolean> features = new TreeMap<>();
        BiConsumer<SeatFeature, Column> readFeature = (feature, column) ->
                reader.parseBoolean(line, column).ifPresent(answer -> features.put(feature, answer));
        FEATURE_COLUMNS.forEach(readFeature);
        readFeature.accept(SeatFeature.GROUP_ROOM, GROUP_ROOM);
        ownColumns.forEach(readFeature);
        return features;
    }

    private static SortedMap<SeatQuantity, Integer> readQuantities(SheetFile.Line line, CellReader reader) {
        SortedMap<SeatQuantity, Integer> quantities = new TreeMap<>();
        QUANTITY_COLUMNS.forEach((field, column) ->
                readPositiveInt(line, column, field.max(), reader).ifPresent(value -> quantities.put(field, value)));
        return quantities;
    }

    private static SortedMap<SeatText, String> readTexts(SheetFile.Line line, CellReader reader) {
        SortedMap<SeatText, String> texts = new TreeMap<>();
        TEXT_COLUMNS.forEach((field, column) ->
                reader.readText(line, column, field.rule()).ifPresent(text -> texts.put(field, text)));
        return texts;
    }

    private static Optional<SeatDetails.Position> readPosition(SheetFile.Line line, CellReader reader) {
        Optional<Integer> x = readPositiveInt(line, PLAN_X, SeatDetails.Position.MAX, reader);
        Optional<Integer> y = readPositiveInt(line, PLAN_Y, SeatDetails.Position.MAX, reader);
        if (line.cell(PLAN_X).isEmpty() != line.cell(PLAN_Y).isEmpty()) {
            reader.reportProblem(
                    line, x.isEmpty() ? PLAN_X : PLAN_Y, "a position on the plan needs both a column and a row");
        }
        return x.flatMap(left -> y.map(top -> new SeatDetails.Position(left, top)));
    }

    private Optional<SeatDetails.Closure> readClosure(SheetFile.Line line, Scope place, CellReader reader) {
        // Exported closure times name their time zone. A new cluster imports its seats before its time zones, so the
        // place's own zone may not be set yet.
        Function<LocalDateTime, Instant> zone = reader.readZone(line, CLOSED_ZONE, place);
        Optional<Instant> from = readInstant(line, CLOSED_FROM, zone, reader);
        Optional<Instant> until = readInstant(line, CLOSED_UNTIL, zone, reader);
        Optional<String> reason = reader.readText(line, CLOSED_REASON, TextRule.REASON);
        if (line.cell(CLOSED_UNTIL).isEmpty()) {
            return from.map(start -> SeatDetails.Closure.openEnded(start, reason.orElse("")));
        }
        if (line.cell(CLOSED_FROM).isEmpty()) {
            reader.reportProblem(line, CLOSED_FROM, "the closure has an end, but no start");
        }
        Optional<Slot> slot = from.flatMap(begin -> until.map(end -> new Slot(begin, end)));
        if (slot.filter(each -> !each.length().isPositive()).isPresent()) {
            reader.reportProblem(
                    line, CLOSED_UNTIL, "'" + line.cell(CLOSED_UNTIL) + "' is not after the start of the closure");
        }
        return slot.map(closed -> new SeatDetails.Closure(closed, reason.orElse("")));
    }

    private Optional<Instant> readInstant(
            SheetFile.Line line, Column column, Function<LocalDateTime, Instant> zone, CellReader reader) {
        String cell = line.cell(column);
        if (cell.isEmpty()) {
            return Optional.empty();
        }
        Optional<Instant> moment = dateParser.parseInstant(cell, zone, column.equals(CLOSED_UNTIL));
        if (moment.isEmpty()) {
            reader.reportProblem(line, column, "'" + cell + "' is not a date and time, such as 2026-12-24 08:00");
        }
        return moment;
    }

    private static Optional<Integer> readPositiveInt(SheetFile.Line line, Column column, int max, CellReader reader) {
        String cell = line.cell(column);
        if (cell.isEmpty()) {
            return Optional.empty();
        }
        boolean isValid = POSITIVE_INTEGER.matcher(cell).matches() && Integer.parseInt(cell) <= max;
        if (!isValid) {
            reader.reportProblem(line, column, "'" + cell + "' must be a number from 1 to " + max);
        }
        return isValid ? Optional.of(Integer.valueOf(cell)) : Optional.empty();
    }

    private static String placeKey(String branch, String area, String label) {
        return String.join(
                "\n", TypedText.comparisonKey(branch), TypedText.comparisonKey(area), TypedText.comparisonKey(label));
    }

    /** Reports corrupted labels, and rows that would move an existing seat to another branch or area. */
    @Override
    public void checkAgainstExisting(List<SheetFile.Line> lines, List<Seat> existing, CellReader reader) {
        var seatsByNumber =
                existing.stream().collect(Collectors.toMap(seat -> Integer.toString(seat.number()), seat -> seat));
        Map<String, List<Seat>> seatsByArea =
                existing.stream().collect(Collectors.groupingBy(seat -> placeKey(seat.branch(), seat.area(), "")));
        Map<String, MangledNumbers> labels = new HashMap<>();
        for (SheetFile.Line line : lines) {
            String label = line.cell(LABEL);
            MangledNumbers areaLabels = labels.computeIfAbsent(
                    placeKey(line.cell(BRANCH), line.cell(AREA), ""),
                    place -> new MangledNumbers(seatsByArea.getOrDefault(place, List.of()).stream()
                            .map(seat -> TypedText.comparisonKey(seat.label()))));
            if (!areaLabels.isKnown(TypedText.comparisonKey(label))) {
                areaLabels
                        .findProblem(label)
                        .ifPresent(text -> reader.reportProblem(line, LABEL, "'" + label + "' " + text));
            }
            Seat seat = seatsByNumber.get(line.cell(NUMBER));
            if (seat != null
                    && !(TypedText.areEquivalent(seat.branch(), line.cell(BRANCH))
                            && TypedText.areEquivalent(seat.area(), line.cell(AREA)))) {
                reader.reportProblem(
                        line,
                        NUMBER,
                        "seat " + seat.number() + " is in " + places.title(Scope.of(seat))
                                + ", and an import can't move it");
            }
        }
    }

    /** A file covers only the seats of the branches that it mentions. */
    @Override
    public Predicate<Seat> scopeOf(List<SheetFile.Line> lines) {
        Set<String> branches = lines.stream()
                .map(line -> TypedText.comparisonKey(line.cell(BRANCH)))
                .collect(Collectors.toSet());
        return seat -> branches.contains(TypedText.comparisonKey(seat.branch()));
    }

    /** Warns about new branches and areas, because they may result from a typo. */
    @Override
    public Function<Seat, String> newRecordRemarks(List<Seat> all) {
        Set<String> branches = all.stream().map(Seat::branch).collect(Collectors.toSet());
        Set<String> areas =
                all.stream().map(seat -> seat.branch() + "\n" + seat.area()).collect(Collectors.toSet());
        return newSeat -> !branches.contains(newSeat.branch())
                ? "a new library; "
                : areas.contains(newSeat.branch() + "\n" + newSeat.area()) ? "" : "a new area; ";
    }

    @Override
    public LibraryCommand command(List<LibraryCommand.SeatRow> rows) {
        return new LibraryCommand.ImportSeats(rows);
    }

    @Override
    public List<String> rowKeys(LibraryCommand.SeatRow row) {
        List<String> keys = recordKeys(
                row.seat(), row.branch(), row.area(), row.change().label().orElse(""));
        return row.change().retired().orElse(false)
                ? Stream.concat(keys.stream(), keys.stream().map(SeatTable::retiredKey))
                        .toList()
                : keys;
    }

    @Override
    public List<String> recordKeys(Seat seat) {
        List<String> keys = recordKeys(Optional.of(seat.id()), seat.branch(), seat.area(), seat.label());
        return seat.details().retired()
                ? keys.stream().map(SeatTable::retiredKey).toList()
                : keys;
    }

    /** Returns the key of a retired seat. It has a suffix, because another seat may reuse the label. */
    private static String retiredKey(String key) {
        return POSITIVE_INTEGER.matcher(key).matches() ? key : key + "\nretired";
    }

    private static List<String> recordKeys(Optional<SeatId> number, String branch, String area, String label) {
        return Stream.concat(
                        number.map(SeatId::toString).stream(),
                        Stream.of(label).filter(text -> !text.isEmpty()).map(text -> placeKey(branch, area, text)))
                .toList();
    }

    @Override
    public List<Seat> existingRecords(LibraryState state) {
        return List.copyOf(state.seats());
    }

    @Override
    public boolean isReportedIfMissing(Seat seat) {
        return !seat.maintenance();
    }

    @Override
    public boolean countsTowardsLimit(Seat seat) {
        return !seat.details().retired();
    }

    @Override
    public int recordsMax(Policy policy) {
        return policy.seatsMax();
    }

    @Override
    public Class<Seat> recordType() {
        return Seat.class;
    }

    @Override
    public String title(Seat seat) {
        return SeatColumns.title(seat, places);
    }

    @Override
    public List<Cell> toCells(Seat seat, Calendars calendars) {
        var cells = new ArrayList<>(List.of(
                new Cell(NUMBER.name(), Integer.toString(seat.number())),
                new Cell(BRANCH.name(), places.branchName(seat.branch())),
                new Cell(AREA.name(), places.areaName(Scope.of(seat))),
                new Cell(LABEL.name(), seat.label()),
                new Cell(POWER.name(), seat.power() ? "yes" : "no"),
                new Cell(MONITOR.name(), seat.monitor() ? "yes" : "no"),
                new Cell(CLOSED.name(), seat.maintenance() ? "yes" : "no"),
                new Cell(RETIRED.name(), seat.details().retired() ? "yes" : "no")));
        QUANTITY_COLUMNS.forEach((field, column) -> cells.add(
                new Cell(column.name(), Integer.toString(seat.details().quantity(field)))));
        Optional<SeatDetails.Position> position = seat.details().position();
        cells.add(new Cell(
                PLAN_X.name(), position.map(at -> Integer.toString(at.x())).orElse("")));
        cells.add(new Cell(
                PLAN_Y.name(), position.map(at -> Integer.toString(at.y())).orElse("")));
        Optional<SeatDetails.Closure> closure =
                seat.details().closings().stream().findFirst();
        Function<Instant, String> formatLocalTime =
                moment -> calendars.at(seat).toLocal(moment).toString().replace('T', ' ');
        cells.add(new Cell(
                CLOSED_FROM.name(),
                closure.map(each -> formatLocalTime.apply(each.slot().start())).orElse("")));
        cells.add(new Cell(
                CLOSED_UNTIL.name(),
                closure.filter(each -> !each.isOpenEnded())
                        .map(each -> formatLocalTime.apply(each.slot().end()))
                        .orElse("")));
        cells.add(new Cell(
                CLOSED_REASON.name(), closure.map(SeatDetails.Closure::reason).orElse("")));
        BiConsumer<SeatFeature, Column> addFeature = (feature, column) ->
                cells.add(new Cell(column.name(), seat.details().features().contains(feature) ? "yes" : "no"));
        FEATURE_COLUMNS.forEach(addFeature);
        TEXT_COLUMNS.forEach((field, column) ->
                cells.add(new Cell(column.name(), seat.details().texts().getOrDefault(field, ""))));
        addFeature.accept(SeatFeature.GROUP_ROOM, GROUP_ROOM);
        cells.add(new Cell(
                CLOSED_ZONE.name(),
                closure.map(any -> calendars.at(seat).zone().zone()).orElse("")));
        ownColumns.forEach(addFeature);
        return cells;
    }
}
