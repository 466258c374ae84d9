package dlsms.core.codec;

import dlsms.core.hours.SpecialDay;
import dlsms.core.model.AccountFlag;
import dlsms.core.model.Groups;
import dlsms.core.model.LibraryDetail;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlaceNameField;
import dlsms.core.model.ProfileField;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatQuantity;
import dlsms.core.model.SeatText;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Slot;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Builds human-readable descriptions of seat, account and place changes, listing only the fields that are set. */
final class ChangeDescriptions {

    private final List<String> parts = new ArrayList<>();

    private ChangeDescriptions() {}

    static String of(SeatChange change) {
        return new ChangeDescriptions()
                .add("label", change.label())
                .add("power", change.power())
                .add("monitor", change.monitor())
                .add("closed", change.maintenance())
                .add(change.features(), SeatFeature::fieldName)
                .add(change.quantities(), SeatQuantity::fieldName)
                .add("closing", change.closing().map(ChangeDescriptions::describeClosure))
                .add("position", change.position().map(at -> at.x() + "/" + at.y()))
                .add("retired", change.retired())
                .add("area", change.area())
                .add(change.texts(), SeatText::fieldName)
                .join();
    }

    private static String describeClosure(SeatDetails.Closure closure) {
        Slot slot = closure.slot();
        if (closure.isOpenEnded()) {
            return "from " + slot.start();
        }
        return slot.end().isAfter(slot.start()) ? "from " + slot.start() + " to " + slot.end() : "";
    }

    static String of(UserChange change) {
        var texts = new TreeMap<>(change.texts());
        texts.computeIfPresent(ProfileField.GROUP, (_, text) -> String.join("; ", new Groups(text).names()));
        return new ChangeDescriptions()
                .add("name", change.name())
                .add("role", change.role())
                .add(texts, ProfileField::fieldName)
                .add(change.flags(), AccountFlag::fieldName)
                .add("until", change.blockOptions().until())
                .add(
                        "cancel reservations",
                        change.blockOptions().cancelsReservations() ? Optional.of(true) : Optional.empty())
                .add("forgive no-shows", change.forgive() ? Optional.of(true) : Optional.empty())
                .add(
                        "staff in",
                        change.assignment()
                                .map(assignment -> assignment.everywhere()
                                        ? "all branches"
                                        : String.join(" and ", assignment.branches())))
                .add(
                        "as",
                        change.assignment()
                                .filter(assignment -> assignment.hasExplicitRole())
                                .map(assignment -> assignment.role().externalName()))
                .add("student ID", change.studentId())
                .add("unlink", change.unlink() ? Optional.of(true) : Optional.empty())
                .join();
    }

    static String of(PlaceDetails.Change change) {
        var library = new TreeMap<>(change.library());
        library.computeIfPresent(LibraryDetail.LOGO, (logo, data) -> data.isEmpty() ? "" : "new picture");
        return new ChangeDescriptions()
                .add("name", change.name())
                .add(change.translatedNames(), PlaceNameField::fieldOf)
                .add("floor", change.floor())
                .add("contact", change.contact())
                .add("plan", change.plan().map(shapes -> "with " + shapes.size() + " shapes"))
                .add(library, LibraryDetail::fieldName)
                .join();
    }

    static String ofDays(Map<LocalDate, SpecialDay> days) {
        var texts = new ChangeDescriptions();
        days.forEach((day, hours) ->
                texts.add(day.toString(), Optional.of(hours.open().isEmpty() ? "closed" : hours.open())));
        return texts.join();
    }

    private <K> ChangeDescriptions add(Map<K, ?> values, Function<K, String> name) {
        values.forEach((field, value) -> add(name.apply(field), Optional.of(value)));
        return this;
    }

    private ChangeDescriptions add(String name, Optional<?> value) {
        value.map(each -> each instanceof Boolean flag ? flag ? "yes" : "no" : each.toString())
                .ifPresent(text -> parts.add(name + " " + (text.isEmpty() ? "removed" : text)));
        return this;
    }

    private String join() {
        return parts.isEmpty() ? "nothing" : String.join(", ", parts);
    }
}
