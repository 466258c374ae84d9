package dlsms.feature.imports.hours;

import dlsms.integration.sheet.Column;

/** The columns of an opening hours spreadsheet, with the titles that libraries commonly use for them. */
final class HoursColumns {

    static final Column DATE = column(
                    "date",
                    "Dates, Period, First day, Start date, From date",
                    "Datum, Zeitraum, Erster Tag, Startdatum, Von Datum",
                    "日期, 开始日期, 起始日期")
            .asDates();

    static final Column LAST_DAY = column(
                    "last_day", "End date, To date, Until date", "Letzter Tag, Enddatum, Bis Datum", "结束日期, 截止日期")
            .asDates();

    static final Column DAY = column("day", "Days", "Tag, Tage").asDates();

    static final Column WEEKDAY = column(
                    "weekday", "Weekdays, Day of week, Day of the week", "Wochentag, Wochentage", "星期, 周, 星期几")
            .asDates();

    static final Column OPENS = column(
                    "opens",
                    "Open, Opening, Opening time, Opening times, Opening hours, Opens at, Open from",
                    "Hours, Times, Time, From, Start, Start time",
                    "Öffnet, Öffnet um, Öffnung, Öffnungszeit, Öffnungszeiten, Oeffnungszeit, Oeffnungszeiten",
                    "Geöffnet, Geöffnet von, Geöffnet ab, Von, Ab, Beginn, Uhrzeit, Zeiten, Zeit",
                    "开馆, 开馆时间, 开放时间, 开门时间, 开始, 开始时间, 时间")
            .asDisplayedText();

    static final Column CLOSES = column(
                    "closes",
                    "Close, Closing, Closing time, Closes at, Open until, Until, Till, To, End, End time",
                    "Schließt, Schliesst, Schließt um, Schließung, Schließzeit, Schliesszeit, Schließungszeit",
                    "Geöffnet bis, Bis, Ende",
                    "闭馆, 闭馆时间, 关门时间, 关闭时间, 结束, 结束时间")
            .asDisplayedText();

    static final Column REASON = column(
            "reason",
            "Note, Notes, Holiday, Holiday name, Event, Occasion, Remark, Comment, Description",
            "Grund, Anlass, Bemerkung, Feiertag, Bezeichnung, Hinweis",
            "原因, 备注, 节日, 节假日, 假日, 说明");

    private HoursColumns() {}

    private static Column column(String name, String... titles) {
        return Column.of(name, String.join(", ", titles).split(", "));
    }
}
