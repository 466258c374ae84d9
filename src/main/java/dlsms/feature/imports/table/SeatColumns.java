package dlsms.feature.imports.table;

import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.integration.sheet.Column;

/** The columns with which tables refer to a place or a seat. */
public final class SeatColumns {

    public static final Column BRANCH = Column.of(
                    "branch",
                    "Library",
                    "Location",
                    "Bibliothek",
                    "Zweigstelle",
                    "Standort",
                    "Zweigbibliothek",
                    "图书馆",
                    "分馆")
            .asDisplayedText();
    public static final Column AREA = Column.of("area", "Zone", "Room", "Bereich", "Raum", "Lesesaal", "区域", "阅览室")
            .asDisplayedText();
    public static final Column LABEL = Column.of(
                    "label", "Seat", "Seat label", "Desk", "Platz", "Sitzplatz", "Beschriftung", "座位", "座位号")
            .asDisplayedText();
    public static final Column NUMBER =
            Column.of("number", "Seat number", "Nummer", "Platznummer", "编号").asDisplayedText();

    /** Whether a seat is not closed, as other systems list it. */
    public static final Column ACTIVE = Column.of("active", "Active/Inactive", "Enabled", "Aktiv", "启用")
            .withFallbackTitles("Status", "状态")
            .ignoredIfAmbiguous();

    private SeatColumns() {}

    /** Returns how reports name a seat. */
    public static String title(Seat seat, PlaceDirectory places) {
        return places.title(Scope.of(seat)) + ", "
                + (seat.label().isEmpty() ? "number " + seat.number() : seat.label());
    }
}
