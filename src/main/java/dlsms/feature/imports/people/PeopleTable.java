package dlsms.feature.imports.people;

import static dlsms.feature.imports.table.PeopleColumns.CARD;
import static dlsms.feature.imports.table.PeopleColumns.FIRST_NAME;
import static dlsms.feature.imports.table.PeopleColumns.GROUP;
import static dlsms.feature.imports.table.PeopleColumns.LAST_NAME;
import static dlsms.feature.imports.table.PeopleColumns.NAME;
import static dlsms.feature.imports.table.PeopleColumns.STATUS;
import static dlsms.feature.imports.table.PeopleColumns.STUDENT_ID;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.AccountFlag;
import dlsms.core.model.BlockCause;
import dlsms.core.model.Groups;
import dlsms.core.model.ImportedDates;
import dlsms.core.model.Policy;
import dlsms.core.model.ProfileField;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.CardNumber;
import dlsms.core.model.value.Excerpt;
import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.TypedText;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.ImportCodes;
import dlsms.feature.imports.table.ImportReport;
import dlsms.feature.imports.table.MangledNumbers;
import dlsms.feature.imports.table.PeopleColumns;
import dlsms.feature.imports.table.Placeholders;
import dlsms.feature.imports.table.RecordTable;
import dlsms.feature.imports.table.TableSource;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.Mapping;
import dlsms.integration.sheet.RemarkLines;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import dlsms.integration.sheet.text.ErrorValues;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A university's list of people. */
public final class PeopleTable implements RecordTable<LibraryCommand.UserRow, User> {

    private static final SheetReader READER = new SheetReader(PeopleColumns.ALL, STUDENT_ID);

    /** The lifetime of new accounts' one-time codes. It is long because codes may be sent by post. */
    private static final int CODE_LIFETIME_DAYS = 120;

    private static final Pattern CHINESE = Pattern.compile("\\p{IsHan}{2,}");

    /** Matches the titles of name columns that do not refer to people, such as course names. */
    private static final Pattern NON_PERSON_TITLE = Pattern.compile(
            "user|login|course|program|faculty|department|school|college|class|file"
                    + "|benutzer|kurs|fach|studien|fakult|用户|课|专业|学院|班|院系",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern NAME_TITLE = Pattern.compile("name|姓名|名字", Pattern.CASE_INSENSITIVE);

    /** Matches a cell with several words, which cannot be an ID. */
    private static final Pattern SEVERAL_WORDS = Pattern.compile(".*\\p{L}{2,}[:.,]? .*");

    private static final Pattern COLON = Pattern.compile("[:：=]");

    private static final Pattern NUMBERED_GROUP = Pattern.compile("[1-9][0-9]*");

    private final int codeLifetimeDays;
    private final Optional<AccountDates> dates;

    /** False during an upgrade, while accounts don't record why they are blocked. */
    private final boolean liftsBlocks;

    public PeopleTable() {
        this(CODE_LIFETIME_DAYS);
    }

    public PeopleTable(int codeLifetimeDays) {
        this(codeLifetimeDays, Optional.empty(), false);
    }

    private PeopleTable(int codeLifetimeDays, Optional<AccountDates> dates, boolean liftsBlocks) {
        this.codeLifetimeDays = codeLifetimeDays;
        this.dates = dates;
        this.liftsBlocks = liftsBlocks;
    }

    @Override
    public PeopleTable forLibrary(LibraryState state) {
        return new PeopleTable(codeLifetimeDays, dates, state.has(Behaviour.IMPORTED_BLOCKS));
    }

    @Override
    public PeopleTable forFile(SheetFile.Table file, LocalDate today) {
        return new PeopleTable(codeLifetimeDays, AccountDates.of(file, today), liftsBlocks);
    }

    @Override
    public TableSource source() {
        return new TableSource(
                "PEOPLE",
                READER,
                this::isRemarkLine,
                (table, mapping) -> addUnknownStatusRemark(withAnswersAsStatus(table, mapping)));
    }

    /**
     * Reads yes and no as answers to the status column's title, if that is itself a status, such as "Active". If the
     * user has mapped words to yes or no, these already say whether the account is active.
     */
    private static SheetFile.Table withAnswersAsStatus(SheetFile.Table table, Mapping mapping) {
        if (mapping.words().stream()
                .filter(word -> word.column().equals(STATUS.name()))
                .anyMatch(word -> CellReader.parseBoolean(word.meaning()).isPresent())) {
            return table;
        }
        List<String> titles = table.titles().keySet().stream()
                .filter(title -> table.titles().get(title).equals(STATUS.name()))
                .toList();
        Optional<StudentStatus> question =
                titles.size() == 1 ? StudentStatus.parse(titles.getFirst()) : Optional.empty();
        return question.map(status -> table.map(line -> CellReader.parseBoolean(line.cell(STATUS))
                        .map(isYes ->
                                line.with(STATUS, isYes == (status == StudentStatus.HERE) ? "active" : "inactive"))
                        .orElse(line)))
                .orElse(table);
    }

    /** Adds a remark that lists the unknown status values, because one of them may mean that a person has left. */
    private static SheetFile.Table addUnknownStatusRemark(SheetFile.Table table) {
        List<String> unknownStatuses = linesWithValue(table.lines(), STATUS)
                .map(line -> line.cell(STATUS))
                .distinct()
                .filter(word -> StudentStatus.parse(word).isEmpty())
                .map(word -> "'" + Excerpt.of(word) + "'")
                .toList();
        String effect = table.columns().contains(GROUP.name()) ? "" : "are read as groups and ";
        return unknownStatuses.isEmpty()
                ? table
                : table.withRemark("unknown statuses, which " + effect + "block no account: "
                        + SheetFile.formatList(unknownStatuses));
    }

    /** Refuses a table whose name column was not recognized, because users would get their IDs as names. */
    @Override
    public Optional<String> checkTable(SheetFile.Table table) {
        if (Stream.of(NAME, FIRST_NAME, LAST_NAME)
                .anyMatch(column -> table.columns().contains(column.name()))) {
            return Optional.empty();
        }
        return table.ignoredTitles().stream()
                .filter(title -> NAME_TITLE.matcher(title).find()
                        && !NON_PERSON_TITLE.matcher(title).find())
                .findFirst()
                .map(title -> "the column 'name' is missing. If '" + title
                        + "' has people's names, match it to the name. Otherwise, delete that column");
    }

    @Override
    public SheetFile.Table prepare(SheetFile.Table file, List<User> existing) {
        SheetFile.Table withGroups = withWholeGroupsQuoted(ExportedBlocks.withoutUnedited(file, existing), existing);
        return addNewGroupRemark(withIdsAsEmail(withGroups, existing), existing);
    }

    /** A cell that repeats a person's only group isn't split, because older lists have semicolons in names. */
    private static SheetFile.Table withWholeGroupsQuoted(SheetFile.Table file, List<User> existing) {
        Map<String, Groups> groupsById = existing.stream()
                .filter(user -> user.details().groups().first().contains(";"))
                .collect(Collectors.toMap(
                        user -> TypedText.comparisonKey(user.studentId()),
                        user -> user.details().groups(),
                        (first, _) -> first));
        if (groupsById.isEmpty()) {
            return file;
        }
        return file.map(line -> {
            Groups own = groupsById.get(TypedText.comparisonKey(line.cell(STUDENT_ID)));
            return own != null && own.equals(Groups.of(line.cell(GROUP)))
                    ? line.with(GROUP, GroupCells.format(own))
                    : line;
        });
    }

    /** Names the groups that nobody has yet. The smallest come first, because they are most likely typing errors. */
    private static SheetFile.Table addNewGroupRemark(SheetFile.Table file, List<User> existing) {
        Map<String, Long> sizes = linesWithValue(file.lines(), GROUP)
                .flatMap(line -> GroupCells.parse(line.cell(GROUP)).stream().limit(Groups.USER_GROUPS_MAX))
                .collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
        Set<String> existingKeys = existing.stream()
                .flatMap(user -> user.details().groups().names().stream())
                .map(TypedText::comparisonKey)
                .collect(Collectors.toSet());
        List<String> newGroups = sizes.keySet().stream()
                .filter(group ->
                        !PeopleColumns.repair(ProfileField.GROUP, group).isEmpty()
                                && !existingKeys.contains(TypedText.comparisonKey(group)))
                .sorted(Comparator.comparing(sizes::get))
                .map(group -> "'" + Excerpt.of(group) + "'")
                .toList();
        return newGroups.isEmpty()
                ? file
                : file.withRemark("groups that nobody has yet: " + SheetFile.formatList(newGroups));
    }

    /** In a list without a column for email, an ID that is an address becomes the address of an account without one. */
    private static SheetFile.Table withIdsAsEmail(SheetFile.Table file, List<User> existing) {
        if (file.columns().contains(PeopleColumns.EMAIL.name())
                || file.lines().stream().noneMatch(line -> isAddress(line.cell(STUDENT_ID)))) {
            return file;
        }
        // The first import of a self-registered account discards its address.
        Set<String> idsWithAddress = existing.stream()
                .filter(user -> !user.isSelfRegistered() && !emailOf(user).isEmpty())
                .map(user -> TypedText.comparisonKey(user.studentId()))
                .collect(Collectors.toSet());
        return file.withDerivedColumn(PeopleColumns.EMAIL, cells -> {
                    String id = cells.getOrDefault(STUDENT_ID.name(), "");
                    return isAddress(id) && !idsWithAddress.contains(TypedText.comparisonKey(id)) ? id : "";
                })
                .withRemark("with the ID as the email address of people who have none");
    }

    private static boolean isAddress(String id) {
        return id.indexOf('@') > 0 && ProfileField.EMAIL.validate(id).isEmpty();
    }

    private static String emailOf(User user) {
        return user.details().profile().get(ProfileField.EMAIL);
    }

    @Override
    public boolean isRemarkLine(SheetFile.Line line) {
        return RemarkLines.isRemark(line, STUDENT_ID)
                || (SEVERAL_WORDS.matcher(line.cell(STUDENT_ID)).matches()
                                || line.cell(STUDENT_ID).isEmpty() && hasColonInName(line))
                        && Stream.concat(line.cells().values().stream(), line.unknownCells().values().stream())
                                        .filter(text -> !text.isEmpty())
                                        .count()
                                == 1;
    }

    /** Returns whether a name cell contains a colon, as in "Students: 2", which marks the line as a remark. */
    private static boolean hasColonInName(SheetFile.Line line) {
        return Stream.of(NAME, FIRST_NAME, LAST_NAME)
                .anyMatch(column -> COLON.matcher(line.cell(column)).find());
    }

    @Override
    public SheetFile.Line repair(SheetFile.Line line) {
        SheetFile.Line repaired = line.with(STUDENT_ID, MangledNumbers.repairId(line.cell(STUDENT_ID)));
        if (Placeholders.isMissingName(line.cell(NAME) + line.cell(FIRST_NAME) + line.cell(LAST_NAME))) {
            repaired = repaired.with(NAME, "").with(FIRST_NAME, "").with(LAST_NAME, "");
        }
        for (ProfileField field : ProfileField.values()) {
            Column column = PeopleColumns.of(field);
            String cell = line.cell(column);
            String text = cell.isEmpty() || ErrorValues.isError(cell) ? cell : PeopleColumns.repair(field, cell);
            repaired = text.equals(cell) ? repaired : repaired.with(column, text);
        }
        return repaired;
    }

    @Override
    public Optional<ImportReport.Conflict> findWarning(SheetFile.Line line) {
        return ExportedBlocks.findWarning(line)
                .or(() -> findIgnoredEmail(line.cell(PeopleColumns.EMAIL)))
                .map(text -> new ImportReport.Conflict(line.row(), Excerpt.of(line.cell(STUDENT_ID)), text, false));
    }

    private static Optional<String> findIgnoredEmail(String email) {
        return Placeholders.isMissingValue(email)
                        || !PeopleColumns.repair(ProfileField.EMAIL, email).isEmpty()
                ? Optional.empty()
                : Optional.of(Excerpt.of("'" + email + "' is not an email address, and is ignored"));
    }

    @Override
    public LibraryCommand.UserRow parseRow(SheetFile.Line line, CellReader reader) {
        String id = reader.readRequiredText(line, STUDENT_ID, TextRule.STUDENT_ID);
        reader.requireUnique(line, STUDENT_ID, id);
        var change = UserChange.ofBasicFields(readName(line, reader), Optional.empty(), Optional.empty());
        for (ProfileField field : ProfileField.values()) {
            change = field == ProfileField.GROUP
                    ? change.withGroups(readGroups(line, reader))
                    : change.with(field, reader.readText(line, PeopleColumns.of(field), field::validate));
        }
        reader.requireUnique(line, CARD, CardNumber.key(change.texts().getOrDefault(ProfileField.CARD, "")));
        Optional<String> status = reader.readText(line, STATUS, TextRule.GROUP);
        if (!change.texts().containsKey(ProfileField.GROUP)) {
            change = change.with(
                    ProfileField.GROUP,
                    status.filter(text -> StudentStatus.parse(text).isEmpty()));
        }
        for (AccountFlag flag : AccountFlag.values()) {
            change = change.with(flag, reader.parseBoolean(line, PeopleColumns.of(flag)));
        }
        SortedMap<BlockCause, Boolean> blocks = new TreeMap<>();
        ImportedDates upcoming = ImportedDates.NONE;
        // During an upgrade, yes or no overrides the row's status and dates.
        if (liftsBlocks || change.blocked().isEmpty()) {
            status.flatMap(StudentStatus::parse)
                    .ifPresent(known -> blocks.put(BlockCause.STATUS, known == StudentStatus.LEFT));
            if (dates.isPresent()) {
                AccountDates.Result result = dates.get().read(line, reader);
                blocks.putAll(result.blocks());
                upcoming = result.upcoming();
            }
        }
        if (!liftsBlocks) {
            return new LibraryCommand.UserRow(
                    id, blocks.containsValue(true) ? change.withBlocked(Optional.of(true)) : change, "");
        }
        boolean isExported = ExportedBlocks.isExport(line.cells().keySet());
        return new LibraryCommand.UserRow(id, change, "", blocks, upcoming, isExported);
    }

    @Override
    public Optional<String> findIgnoredChange(User user, Supplier<LibraryCommand.UserRow> rowOfUser) {
        Optional<String> keptBlock = liftsBlocks ? BlockRemarks.findKeptBlock(user, rowOfUser) : Optional.empty();
        return keptBlock.or(() -> findKeptGroups(user, rowOfUser));
    }

    private static Optional<String> findKeptGroups(User user, Supplier<LibraryCommand.UserRow> rowOfUser) {
        Groups added = user.details().access().addedGroups();
        return added.isEmpty()
                ? Optional.empty()
                : rowOfUser
                        .get()
                        .change()
                        .groups()
                        .map(listed -> added.filter(name -> !listed.contains(name)))
                        .filter(kept -> !kept.isEmpty())
                        .map(kept ->
                                Excerpt.of("stays in the groups that staff have added: " + GroupCells.format(kept)));
    }

    private static Optional<Groups> readGroups(SheetFile.Line line, CellReader reader) {
        return reader.readText(line, GROUP, cell -> Groups.validate(GroupCells.parse(cell)))
                .map(cell -> Groups.of(GroupCells.parse(cell)));
    }

    private static Optional<String> readName(SheetFile.Line line, CellReader reader) {
        Optional<String> fullName = reader.readText(line, NAME, TextRule.NAME);
        Optional<String> last = reader.readText(line, LAST_NAME, TextRule.NAME).or(() -> fullName);
        return reader.readText(line, FIRST_NAME, TextRule.NAME)
                .map(first -> fullName(first, last.orElse("")))
                .or(() -> last);
    }

    /** Joins first and last name. In Chinese, the family name comes first, without a space. */
    private static String fullName(String first, String last) {
        return CHINESE.matcher(last + first).matches() ? last + first : (first + " " + last).strip();
    }

    @Override
    public void checkAgainstExisting(List<SheetFile.Line> lines, List<User> existing, CellReader reader) {
        checkAgainstExisting(lines, STUDENT_ID, existing.stream().map(User::studentId), reader);
        checkAgainstExisting(
                lines, CARD, existing.stream().map(user -> user.details().card()), reader);
        TakenCards.check(lines, existing, reader);
        checkZeroGroups(lines, existing, reader);
        statusLines(lines, true)
                .findFirst()
                .ifPresent(other -> statusLines(lines, false)
                        .forEach(line -> reader.reportProblem(
                                line,
                                STATUS,
                                "'" + line.cell(STATUS) + "' is not a known status, unlike '" + other.cell(STATUS)
                                        + "': delete the column, or write active or withdrawn")));
    }

    /**
     * Reports the group "0" as invalid, because a failed lookup formula in a spreadsheet yields 0. The value is
     * accepted if an existing user is in group "0" or the column has other numbered groups.
     */
    private static void checkZeroGroups(List<SheetFile.Line> lines, List<User> existing, CellReader reader) {
        for (Column column : List.of(GROUP, STATUS)) {
            List<Integer> zeroRows = linesWithValue(lines, column)
                    .filter(line -> line.cell(column).equals("0"))
                    .map(SheetFile.Line::row)
                    .toList();
            if (!zeroRows.isEmpty()
                    && existing.stream()
                            .noneMatch(user -> user.details().groups().contains("0"))
                    && linesWithValue(lines, column)
                            .map(line -> line.cell(column))
                            .noneMatch(NUMBERED_GROUP.asMatchPredicate())) {
                zeroRows.forEach(
                        row -> reader.reportProblem(row, column.name(), "'0' " + CellReader.ZERO_VALUE_MESSAGE));
            }
        }
    }

    /**
     * Returns the lines that have a status but no group. If {@code isEnrolment} is true, returns only the lines whose
     * status is a known {@link StudentStatus}. Otherwise returns only the lines with any other status.
     */
    private static Stream<SheetFile.Line> statusLines(List<SheetFile.Line> lines, boolean isEnrolment) {
        return linesWithValue(lines, STATUS)
                .filter(line -> line.cell(GROUP).isEmpty()
                        && StudentStatus.parse(line.cell(STATUS)).isPresent() == isEnrolment);
    }

    private static Stream<SheetFile.Line> linesWithValue(List<SheetFile.Line> lines, Column column) {
        return lines.stream()
                .takeWhile(line -> line.cells().containsKey(column.name()))
                .filter(line -> !line.cell(column).isEmpty());
    }

    /** Reports IDs that a spreadsheet has corrupted. IDs of existing users are always accepted. */
    private static void checkAgainstExisting(
            List<SheetFile.Line> lines, Column column, Stream<String> existing, CellReader reader) {
        var mangledNumbers =
                new MangledNumbers(existing.filter(text -> !text.isEmpty()).map(TypedText::comparisonKey));
        record Suspect(int row, String id) {}
        List<Suspect> suspects = linesWithValue(lines, column)
                .map(line -> new Suspect(line.row(), line.cell(column)))
                .filter(each -> !mangledNumbers.isKnown(TypedText.comparisonKey(each.id()))
                        && mangledNumbers.findProblem(each.id(), true).isPresent())
                .toList();
        boolean areTruncated = MangledNumbers.areTruncated(suspects.stream().map(Suspect::id));
        suspects.forEach(each -> mangledNumbers
                .findProblem(each.id(), areTruncated)
                .ifPresent(text -> reader.reportProblem(each.row(), column.name(), "'" + each.id() + "' " + text)));
    }

    @Override
    public Function<User, String> newRecordRemarks(List<User> all) {
        return added -> (added.name().equals(added.studentId()) ? "without a name; " : "")
                + (isAddress(added.studentId()) && emailOf(added).isEmpty() ? "without an email address; " : "");
    }

    @Override
    public String changeRemark(User before, User after) {
        if (!after.rights().includes(before.rights())) {
            return "loses its staff rights, and so do the API keys that it owns; ";
        }
        if (before.lifecycle().endedByStaff() && !after.lifecycle().endedByStaff()) {
            return "is no longer a leaver whose account expires; ";
        }
        if (!before.isSelfRegistered() || after.isSelfRegistered()) {
            return BlockRemarks.changeRemark(before.details(), after.details());
        }
        return after.passwordHash().isEmpty()
                ? "self-registered, and gets a code instead of its password; "
                : "self-registered, and has confirmed this email address; ";
    }

    @Override
    public LibraryCommand command(List<LibraryCommand.UserRow> rows) {
        return new LibraryCommand.ImportUsers(rows, codeLifetimeDays);
    }

    @Override
    public List<String> rowKeys(LibraryCommand.UserRow row) {
        return List.of(TypedText.comparisonKey(row.studentId()));
    }

    @Override
    public List<String> recordKeys(User user) {
        return List.of(TypedText.comparisonKey(user.studentId()));
    }

    @Override
    public List<User> existingRecords(LibraryState state) {
        return List.copyOf(state.users());
    }

    @Override
    public LibraryCommand.UserRow withCode(LibraryCommand.UserRow row, ImportCodes codes) {
        return new LibraryCommand.UserRow(
                row.studentId(),
                row.change(),
                codes.hash(row.studentId()),
                row.blocks(),
                row.dates(),
                row.isExported());
    }

    @Override
    public List<ImportReport.AccountCode> issuedCodes(Stream<User> users, ImportCodes codes) {
        return codes.codesFor(users);
    }

    /** Staff and blocked users are not reported as missing; staff are usually in separate lists. */
    @Override
    public boolean isReportedIfMissing(User user) {
        return !user.isStaff() && !user.details().isBlocked();
    }

    @Override
    public boolean countsTowardsLimit(User user) {
        return !user.isErasedPlaceholder();
    }

    @Override
    public int recordsMax(Policy policy) {
        return policy.usersMax();
    }

    @Override
    public Class<User> recordType() {
        return User.class;
    }

    @Override
    public String title(User user) {
        return user.studentId();
    }

    @Override
    public List<Cell> toCells(User user, Calendars calendars) {
        AccountDetails details = user.details();
        List<Cell> cells = new ArrayList<>(List.of(
                new Cell(STUDENT_ID.name(), user.studentId()),
                new Cell(NAME.name(), user.name()),
                new Cell(GROUP.name(), GroupCells.format(details.groups())),
                new Cell(CARD.name(), details.card()),
                cell(details, AccountFlag.BLOCKED)));
        ProfileField.APPENDED.forEach(field -> cells.add(
                new Cell(PeopleColumns.of(field).name(), details.profile().get(field))));
        AccountFlag.APPENDED.forEach(flag -> cells.add(cell(details, flag)));
        return List.copyOf(cells);
    }

    @Override
    public List<Cell> toExportedCells(User user, Calendars calendars) {
        var causes = new Cell(PeopleColumns.BLOCK_CAUSES.name(), ExportedBlocks.formatCauses(user.details()));
        return Stream.concat(toCells(user, calendars).stream(), Stream.of(causes))
                .toList();
    }

    private static Cell cell(AccountDetails details, AccountFlag flag) {
        return new Cell(PeopleColumns.of(flag).name(), details.has(flag) ? "yes" : "no");
    }
}
