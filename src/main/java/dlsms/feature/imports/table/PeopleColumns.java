package dlsms.feature.imports.table;

import dlsms.core.model.AccountFlag;
import dlsms.core.model.ProfileField;
import dlsms.integration.sheet.Column;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.stream.Stream;

/** The columns of a list of people, with the titles that university and library systems use for them. */
public final class PeopleColumns {

    public static final Column STUDENT_ID = Column.of("student_id", splitTitles("""
                    Student ID number, Student number, Student no, Student nr, Student code, Students ID, Library ID,
                    Matriculation number, Matriculation no, Matric number, Matric no, Registration number,
                    Registration no, Enrolment number, Enrollment number, Roll number, Roll no, University ID,
                    Campus ID, Banner ID, SPRIDEN ID, SIS ID, SIS user ID, EMPLID, Empl ID,
                    Primary identifier, Primary ID,
                    Matrikelnummer, Matrikel, Matrikel-Nr., Matr.-Nr., Matrnr, Matr., Mtknr, Mtk-Nr.,
                    Immatrikulationsnummer, Studierendennummer, Studierenden-Nr., Studierenden-ID, Studentennummer,
                    Studenten-Nr., Studenten-ID, Benutzernummer, Benutzer-Nr.,
                    学号, 学生号, 学生编号, 学生学号, 学生ID, 学籍号, 学工号, 學號, 學生編號"""))
            .withFallbackTitles(splitTitles("""
                    ID, ID number, User ID, Username, Login, Login ID, Net ID, Benutzername, Kennung, Benutzerkennung,
                    Nutzerkennung, 证号, 账号, 用户名, 用户ID, 编号"""))
            .asDisplayedText();

    public static final Column NAME = Column.of("name", withOwnerPrefixes("Name, Full name, Complete name, 姓名, 姓名全称"))
            .withFallbackTitles(splitTitles("""
                    Display name, Legal name, Sort name, Last name first name, First name last name,
                    First and last name, Name Vorname, Nachname Vorname, Familienname Vorname, Vorname Nachname,
                    Vorname Name, Vor- und Nachname, Vor- und Zuname, Vollständiger Name, Name des Studierenden,
                    Name der Studierenden, 名字, 全名, 真实姓名, 中文姓名, 中文名"""));

    public static final Column FIRST_NAME = Column.of("first_name", withOwnerPrefixes("""
                    First name, First names, Given name, Given names, Forename, Forenames, First name of student,
                    Vorname, Vornamen, Vorname des Studierenden, 名"""))
            .withFallbackTitles("First", "Given", "Preferred first name", "Preferred name", "Rufname");

    public static final Column LAST_NAME = Column.of("last_name", withOwnerPrefixes("""
                    Last name, Surname, Family name, Family name of student, Last name of student,
                    Nachname, Familienname, Zuname, Familien- oder Nachname, Nachname des Studierenden,
                    Last, 姓, 姓氏"""));

    public static final Column GROUP = Column.of("group", splitTitles("""
                    User group, Patron group, Patron category, Patron type, Borrower category, Category code,
                    Gruppe, Benutzergruppe, Nutzergruppe, Benutzertyp, Benutzerkategorie,
                    组, 用户组, 类别, 用户类别, 用户类型, 读者类别, 读者类型""")).asDisplayedText();

    /** Some lists use the status column for enrolment ("withdrawn"), others for a group ("Bachelor"). */
    public static final Column STATUS = Column.of("status", splitTitles("""
                    Student status, Enrolment status, Enrollment status, Registration status, Academic status,
                    User status, Patron status, Account status,
                    Immatrikulationsstatus, Studierendenstatus, Studienstatus, Benutzerstatus,
                    状态, 学籍状态, 在校状态, 读者状态, 学生状态""")).withProposedTitles("Active");

    private static final String[] BARCODE_TITLES = splitTitles("Barcode, Patron barcode, 读者条码, 条码, 条码号");

    public static final Column CARD = Column.of("card", splitTitles("""
                    Card number, Card no, Card ID, Library card, Library card number, Patron card number,
                    Student card number, Campus card, Campus card number, Kartennummer,
                    Karten-Nr., Ausweisnummer, Ausweis-Nr., Ausweis,
                    Bibliotheksausweis, Bibliotheksausweisnummer, Chipkartennummer,
                    卡号, 一卡通号, 校园卡号, 校园一卡通号, 借书证, 借书证号, 借阅证号, 读者证号, 图书证号"""))
            .withFallbackTitles(BARCODE_TITLES)
            .asDisplayedText();

    public static final Column EMAIL =
            Column.of("email", splitTitles("""
                    E-mail, Mail, Email address, E-mail address, Mail address, Student email, University email,
                    E-Mail-Adresse, Mailadresse,
                    邮箱, 电子邮箱, 电子邮件, 邮件地址""")).withProposedTitles("Preferred email", "personal.email");

    static final Column LANGUAGE = Column.of("language", splitTitles("""
                    Preferred language, Correspondence language, Korrespondenzsprache, Bevorzugte Sprache,
                    首选语言""")).withFallbackTitles("Sprache", "语言");

    public static final Column MESSAGES = Column.of("messages");

    public static final Column BLOCKED = Column.of("blocked", "Is blocked", "Gesperrt", "Sperre", "停用", "已停用");

    public static final Column VALID_UNTIL = Column.of("valid_until", "dateexpiry")
            .withProposedTitles("Expiration date", "Expiry date")
            .asDates();

    public static final Column BLOCKED_UNTIL =
            Column.of("blocked_until", "debarred").asDates();

    /** Why the account was blocked when it was exported, which shows whether {@code blocked} has been edited. */
    public static final Column BLOCK_CAUSES = Column.of("block_causes");

    public static final List<Column> ALL = Stream.of(
                    Stream.of(STUDENT_ID, NAME, FIRST_NAME, LAST_NAME, GROUP, STATUS, CARD, BLOCKED),
                    ProfileField.APPENDED.stream().map(PeopleColumns::of),
                    AccountFlag.APPENDED.stream().map(PeopleColumns::of),
                    Stream.of(VALID_UNTIL, BLOCKED_UNTIL, BLOCK_CAUSES))
            .flatMap(Function.identity())
            .toList();

    private PeopleColumns() {}

    public static Column of(ProfileField field) {
        return switch (field) {
            case GROUP -> GROUP;
            case CARD -> CARD;
            case EMAIL -> EMAIL;
            case LANGUAGE -> LANGUAGE;
            case MESSAGES -> MESSAGES;
        };
    }

    public static Column of(AccountFlag flag) {
        return switch (flag) {
            case BLOCKED -> BLOCKED;
        };
    }

    /** Returns a field's text without the formatting that people and spreadsheets have added. */
    public static String repair(ProfileField field, String text) {
        return switch (field) {
            case MESSAGES -> text;
            case GROUP -> Placeholders.isMissingLabel(text) ? "" : text;
            case CARD -> Placeholders.isMissingLabel(text) ? "" : MangledNumbers.repairId(text);
            case EMAIL -> extractEmail(text);
            case LANGUAGE -> LanguageNames.toTag(text);
        };
    }

    /** Extracts the address from a cell such as "Name (address)". Placeholders such as "none" or "-" become empty. */
    private static String extractEmail(String text) {
        List<String> addresses = ProfileField.EMAIL
                .pattern()
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
        return addresses.size() == 1 ? addresses.getFirst() : addresses.isEmpty() && text.indexOf('@') < 0 ? "" : text;
    }

    private static String[] splitTitles(String list) {
        return list.split(",\\s*");
    }

    /** Returns the titles with and without prefixes such as "student" or "patron". */
    private static String[] withOwnerPrefixes(String list) {
        return Stream.of("", "student ", "student's ", "patron ", "borrower ", "person ", "spriden ", "学生", "读者", "學生")
                .flatMap(owner -> Stream.of(splitTitles(list)).map(title -> owner + title))
                .toArray(String[]::new);
    }
}
