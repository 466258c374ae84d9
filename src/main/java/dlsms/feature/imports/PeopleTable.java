package dlsms.feature.imports;

import static dlsms.feature.imports.PeopleColumns.CARD;
import static dlsms.feature.imports.PeopleColumns.FIRST;
import static dlsms.feature.imports.PeopleColumns.GROUP;
import static dlsms.feature.imports.PeopleColumns.ID;
import static dlsms.feature.imports.PeopleColumns.LAST;
import static dlsms.feature.imports.PeopleColumns.NAME;
import static dlsms.feature.imports.PeopleColumns.STATUS;

import dlsms.core.seat.AccountFlag;
import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.Policy;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.TypedText;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.ErrorValues;
import dlsms.integration.sheet.RemarkLines;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A university's list of people. */
final class PeopleTable implements ImportTable<SeatCommand.UserRow, User> {

    private static final SheetReader READER = new SheetReader(PeopleColumns.ALL, ID);

    /** The lifetime of new accounts' one-time codes. It is long because codes may be sent by post. */
    private static final int CODE_DAYS = 120;

    private static final Pattern CHINESE = Pattern.compile("\\p{IsHan}{2,}");

    /** Matches the titles of name columns that do not refer to people, such as course names. */
    private static final Pattern OTHER_NAMES = Pattern.compile(
            "user|login|course|program|faculty|department|school|college|class|file"
                    + "|benutzer|kurs|fach|studien|fakult|用户|课|专业|学院|班|院系",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern NAMES = Pattern.compile("name|姓名|名字", Pattern.CASE_INSENSITIVE);

    /** Matches a cell with several words, which cannot be an ID. */
    private static final Pattern WORDS = Pattern.compile(".*\\p{L}{2,}[:.,]? .*");

    private static final Pattern COLON = Pattern.compile("[:：=]");

    private static final Pattern NUMBERED_GROUP = Pattern.compile("[1-9][0-9]*");

    private final int codeDays;
    private final Optional<AccountDates> dates;

    PeopleTable() {
        this(CODE_DAYS);
    }

    PeopleTable(int codeDays) {
        this(codeDays, Optional.empty());
    }

    private PeopleTable(int codeDays, Optional<AccountDates> dates) {
        this.codeDays = codeDays;
        this.dates = dates;
    }

    @Override
    public PeopleTable forFile(SheetFile.Table file, LocalDate today) {
        return new PeopleTable(codeDays, AccountDates.of(file, today));
    }

    @Override
    public TableSource source() {
        return new TableSource("PEOPLE", READER, this::isNote, PeopleTable::withUnknownStatuses);
    }

    /** Names the status words that are not understood, because one of them may say that a person has left. */
    private static SheetFile.Table withUnknownStatuses(SheetFile.Table table) {
        List<String> unknown = withValue(table.lines(), STATUS)
                .map(line -> line.cell(STATUS))
                .distinct()
                .filter(word -> StudentStatus.of(word).isEmpty())
                .map(word -> "'" + ImportReport.shortened(word) + "'")
                .toList();
        String effect = table.columns().contains(GROUP.name()) ? "" : "are read as groups and ";
        return unknown.isEmpty()
                ? table
                : table.remarked(
                        "unknown statuses, which " + effect + "block no account: " + SheetFile.listed(unknown));
    }

    /** Refuses a table whose name column was not recognized, because users would get their IDs as names. */
    @Override
    public Optional<String> refusal(SheetFile.Table table) {
        if (Stream.of(NAME, FIRST, LAST).anyMatch(column -> table.columns().contains(column.name()))) {
            return Optional.empty();
        }
        return table.ignored().stream()
                .filter(title -> NAMES.matcher(title).find()
                        && !OTHER_NAMES.matcher(title).find())
                .findFirst()
                .map(title -> "no column has the names of people. If '" + title
                        + "' has them, title it 'name'; else delete that column");
    }

    @Override
    public boolean isNote(SheetFile.Line line) {
        return RemarkLines.isOne(line, ID)
                || (WORDS.matcher(line.cell(ID)).matches() || line.cell(ID).isEmpty() && hasColonInName(line))
                        && Stream.concat(line.cells().values().stream(), line.others().values().stream())
                                        .filter(text -> !text.isEmpty())
                                        .count()
                                == 1;
    }

    /** Returns whether a name cell contains a colon, as in "Students: 2", which marks the line as a remark. */
    private static boolean hasColonInName(SheetFile.Line line) {
        return Stream.of(NAME, FIRST, LAST)
                .anyMatch(column -> COLON.matcher(line.cell(column)).find());
    }

    @Override
    public SheetFile.Line repaired(SheetFile.Line line) {
        SheetFile.Line repaired = line.with(ID, Digits.repaired(line.cell(ID)));
        if (Placeholders.isNoName(line.cell(NAME) + line.cell(FIRST) + line.cell(LAST))) {
            repaired = repaired.with(NAME, "").with(FIRST, "").with(LAST, "");
        }
        for (ProfileField field : ProfileField.values()) {
            Column column = PeopleColumns.of(field);
            String cell = line.cell(column);
            String text = cell.isEmpty() || ErrorValues.isError(cell) ? cell : PeopleColumns.repaired(field, cell);
            repaired = text.equals(cell) ? repaired : repaired.with(column, text);
        }
        return repaired;
    }

    @Override
    public Optional<ImportReport.Conflict> warning(SheetFile.Line line) {
        String email = line.cell(PeopleColumns.EMAIL);
        if (Placeholders.isNoValue(email)
                || !PeopleColumns.repaired(ProfileField.EMAIL, email).isEmpty()) {
            return Optional.empty();
        }
        String text = ImportReport.shortened("'" + email + "' is not an email address, and is ignored");
        return Optional.of(new ImportReport.Conflict(line.row(), ImportReport.shortened(line.cell(ID)), text, false));
    }

    @Override
    public SeatCommand.UserRow row(SheetFile.Line line, TableRows rows) {
        String id = rows.required(line, ID, TextRule.STUDENT_ID);
        rows.once(line, ID, id);
        var change = UserChange.described(name(line, rows), Optional.empty(), Optional.empty());
        for (ProfileField field : ProfileField.values()) {
            change = change.with(field, rows.text(line, PeopleColumns.of(field), field::problem));
        }
        rows.once(line, CARD, change.texts().getOrDefault(ProfileField.CARD, ""));
        Optional<String> status = rows.text(line, STATUS, TextRule.GROUP);
        if (!change.texts().containsKey(ProfileField.GROUP)) {
            change = change.with(
                    ProfileField.GROUP,
                    status.filter(text -> StudentStatus.of(text).isEmpty()));
        }
        for (AccountFlag flag : AccountFlag.values()) {
            change = change.with(flag, rows.answer(line, PeopleColumns.of(flag)));
        }
        Optional<Boolean> blocked = change.blocked()
                .or(() -> status.flatMap(StudentStatus::of)
                        .filter(StudentStatus.LEFT::equals)
                        .map(left -> true))
                .or(() -> dates.filter(each -> each.block(line, rows)).map(any -> true));
        return new SeatCommand.UserRow(id, change.blocked(blocked), "");
    }

    private static Optional<String> name(SheetFile.Line line, TableRows rows) {
        Optional<String> whole = rows.text(line, NAME, TextRule.NAME);
        Optional<String> last = rows.text(line, LAST, TextRule.NAME).or(() -> whole);
        return rows.text(line, FIRST, TextRule.NAME)
                .map(first -> joined(first, last.orElse("")))
                .or(() -> last);
    }

    /** Joins first and last name. In Chinese, the family name comes first, without a space. */
    private static String joined(String first, String last) {
        return CHINESE.matcher(last + first).matches() ? last + first : (first + " " + last).strip();
    }

    @Override
    public void compare(List<SheetFile.Line> lines, List<User> known, TableRows rows) {
        compare(lines, ID, known.stream().map(User::studentId), rows);
        compare(lines, CARD, known.stream().map(user -> user.standing().card()), rows);
        checkZeroGroups(lines, known, rows);
        statusLines(lines, true)
                .findFirst()
                .ifPresent(other -> statusLines(lines, false)
                        .forEach(line -> rows.problem(
                                line,
                                STATUS,
                                "'" + line.cell(STATUS) + "' is no group beside '" + other.cell(STATUS)
                                        + "': delete the column, or write active or withdrawn")));
    }

    /** Reports the group 0 as the result of a failed lookup, unless the library numbers its groups. */
    private static void checkZeroGroups(List<SheetFile.Line> lines, List<User> known, TableRows rows) {
        for (Column column : List.of(GROUP, STATUS)) {
            List<Integer> zeros = withValue(lines, column)
                    .filter(line -> line.cell(column).equals("0"))
                    .map(SheetFile.Line::row)
                    .toList();
            if (!zeros.isEmpty()
                    && known.stream().noneMatch(user -> user.standing().group().equals("0"))
                    && withValue(lines, column)
                            .map(line -> line.cell(column))
                            .noneMatch(NUMBERED_GROUP.asMatchPredicate())) {
                zeros.forEach(row -> rows.problem(row, column.name(), "'0' " + TableRows.ZERO_PROBLEM));
            }
        }
    }

    /** Returns the lines without a group whose status is, or is not, an enrolment status. */
    private static Stream<SheetFile.Line> statusLines(List<SheetFile.Line> lines, boolean isEnrolment) {
        return withValue(lines, STATUS)
                .filter(line -> line.cell(GROUP).isEmpty()
                        && StudentStatus.of(line.cell(STATUS)).isPresent() == isEnrolment);
    }

    private static Stream<SheetFile.Line> withValue(List<SheetFile.Line> lines, Column column) {
        return lines.stream()
                .takeWhile(line -> line.cells().containsKey(column.name()))
                .filter(line -> !line.cell(column).isEmpty());
    }

    /** Reports IDs that a spreadsheet has corrupted. IDs of existing users are always accepted. */
    private static void compare(List<SheetFile.Line> lines, Column column, Stream<String> known, TableRows rows) {
        var digits = new Digits(known.filter(text -> !text.isEmpty()).map(TypedText::key));
        record Suspect(int row, String id) {}
        List<Suspect> suspects = withValue(lines, column)
                .map(line -> new Suspect(line.row(), line.cell(column)))
                .filter(each -> !digits.isKnown(TypedText.key(each.id()))
                        && digits.problem(each.id(), true).isPresent())
                .toList();
        boolean areCut = Digits.areCut(suspects.stream().map(Suspect::id));
        suspects.forEach(each -> digits.problem(each.id(), areCut)
                .ifPresent(text -> rows.problem(each.row(), column.name(), "'" + each.id() + "' " + text)));
    }

    @Override
    public Function<User, String> remarks(List<User> all) {
        return added -> added.name().equals(added.studentId()) ? "without a name; " : "";
    }

    @Override
    public SeatCommand command(List<SeatCommand.UserRow> rows) {
        return new SeatCommand.ImportUsers(rows, codeDays);
    }

    @Override
    public List<String> keysOf(SeatCommand.UserRow row) {
        return List.of(TypedText.key(row.studentId()));
    }

    @Override
    public List<String> keys(User user) {
        return List.of(TypedText.key(user.studentId()));
    }

    @Override
    public List<User> all(SeatState state) {
        return List.copyOf(state.users());
    }

    @Override
    public SeatCommand.UserRow withCode(SeatCommand.UserRow row, ImportCodes codes) {
        return new SeatCommand.UserRow(row.studentId(), row.change(), codes.hash(row.studentId()));
    }

    @Override
    public List<ImportReport.Code> codes(Stream<User> users, ImportCodes codes) {
        return codes.of(users);
    }

    /** Staff and blocked users are not reported as missing; staff are usually in separate lists. */
    @Override
    public boolean isMissing(User user) {
        return !user.staff() && !user.standing().blocked();
    }

    @Override
    public boolean counts(User user) {
        return !user.isNobody();
    }

    @Override
    public int max(Policy policy) {
        return policy.usersMax();
    }

    @Override
    public Class<User> type() {
        return User.class;
    }

    @Override
    public String title(User user) {
        return user.studentId();
    }

    @Override
    public List<Cell> cells(User user, Calendars calendars) {
        AccountStanding standing = user.standing();
        List<Cell> cells = new ArrayList<>(List.of(
                new Cell(ID.name(), user.studentId()),
                new Cell(NAME.name(), user.name()),
                new Cell(GROUP.name(), standing.group()),
                new Cell(CARD.name(), standing.card()),
                cell(standing, AccountFlag.BLOCKED)));
        ProfileField.ADDED.forEach(field -> cells.add(
                new Cell(PeopleColumns.of(field).name(), standing.profile().get(field))));
        AccountFlag.ADDED.forEach(flag -> cells.add(cell(standing, flag)));
        return List.copyOf(cells);
    }

    private static Cell cell(AccountStanding standing, AccountFlag flag) {
        return new Cell(PeopleColumns.of(flag).name(), standing.has(flag) ? "yes" : "no");
    }
}
