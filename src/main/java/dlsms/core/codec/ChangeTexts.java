package dlsms.core.codec;

import dlsms.core.hours.SpecialDay;
import dlsms.core.seat.AccountFlag;
import dlsms.core.seat.LibraryDetail;
import dlsms.core.seat.LocalName;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.SeatFeature;
import dlsms.core.seat.SeatQuantity;
import dlsms.core.seat.SeatText;
import dlsms.core.seat.command.SeatChange;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.Slot;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Builds human-readable descriptions of seat, account and place changes, listing only the fields that are set. */
final class ChangeTexts {

    private final List<String> parts = new ArrayList<>();

    private ChangeTexts() {}

    static String of(SeatChange change) {
        return new ChangeTexts()
                .add("label", change.label())
                .add("power", change.power())
                .add("monitor", change.monitor())
                .add("closed", change.maintenance())
                .add(change.features(), SeatFeature::field)
                .add(change.quantities(), SeatQuantity::field)
                .add("closing", change.closing().map(ChangeTexts::closing))
                .add("position", change.position().map(at -> at.x() + "/" + at.y()))
                .add("retired", change.retired())
                .add("area", change.area())
                .add(change.texts(), SeatText::field)
                .text();
    }

    private static String closing(SeatDetails.Closing closing) {
        Slot slot = closing.slot();
        return slot.end().isAfter(slot.start()) ? "from " + slot.start() + " to " + slot.end() : "";
    }

    static String of(UserChange change) {
        return new ChangeTexts()
                .add("name", change.name())
                .add("role", change.role())
                .add(change.texts(), ProfileField::field)
                .add(change.flags(), AccountFlag::field)
                .add("forgive no-shows", change.forgive() ? Optional.of(true) : Optional.empty())
                .add(
                        "staff in",
                        change.assignment()
                                .map(given ->
                                        given.everywhere() ? "all branches" : String.join(" and ", given.branches())))
                .add(
                        "as",
                        change.assignment()
                                .filter(given -> given.needsStaffRoles())
                                .map(given -> given.role().field()))
                .add("student ID", change.studentId())
                .add("unlink", change.unlink() ? Optional.of(true) : Optional.empty())
                .text();
    }

    static String of(PlaceDetails.Change change) {
        var library = new TreeMap<>(change.library());
        library.computeIfPresent(LibraryDetail.LOGO, (logo, data) -> data.isEmpty() ? "" : "new picture");
        return new ChangeTexts()
                .add("name", change.name())
                .add(change.localNames(), LocalName::fieldOf)
                .add("floor", change.floor())
                .add("contact", change.contact())
                .add("plan", change.plan().map(shapes -> "with " + shapes.size() + " shapes"))
                .add(library, LibraryDetail::field)
                .text();
    }

    static String ofDays(Map<LocalDate, SpecialDay> days) {
        var texts = new ChangeTexts();
        days.forEach((day, hours) ->
                texts.add(day.toString(), Optional.of(hours.open().isEmpty() ? "closed" : hours.open())));
        return texts.text();
    }

    private <K> ChangeTexts add(Map<K, ?> values, Function<K, String> name) {
        values.forEach((field, value) -> add(name.apply(field), Optional.of(value)));
        return this;
    }

    private ChangeTexts add(String name, Optional<?> value) {
        value.map(each -> each instanceof Boolean flag ? flag ? "yes" : "no" : each.toString())
                .ifPresent(text -> parts.add(name + " " + (text.isEmpty() ? "removed" : text)));
        return this;
    }

    private String text() {
        return parts.isEmpty() ? "nothing" : String.join(", ", parts);
    }
}
