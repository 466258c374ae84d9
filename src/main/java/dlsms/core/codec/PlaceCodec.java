package dlsms.core.codec;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.LibraryDetail;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlaceNameField;
import dlsms.core.model.PlanShape;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Micros;
import dlsms.wire.command.AreaPlan;
import dlsms.wire.command.ChangePlace;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Encodes and decodes the booking rules and details of branches and areas. */
final class PlaceCodec {

    private PlaceCodec() {}

    static dlsms.wire.command.BookingRules encode(BookingRules rules) {
        var record = dlsms.wire.command.BookingRules.newBuilder()
                .setNumber(rules.number())
                .setBranch(rules.scope().branch())
                .setArea(rules.scope().area())
                .setGroup(rules.scope().group());
        rules.values().forEach((rule, value) -> record.putValues(rule.name(), value));
        rules.terms().texts().forEach((rule, text) -> record.putTexts(rule.name(), text));
        rules.terms()
                .days()
                .ifPresent(days -> record.setFirstDay(days.first().toEpochDay())
                        .setLastDay(days.last().toEpochDay()));
        rules.terms().weekdays().forEach(day -> record.addWeekdays(day.getValue()));
        rules.since().forEach((rule, moment) -> record.putSince(rule.name(), Micros.of(moment)));
        return record.setExplanation(rules.terms().explanation()).build();
    }

    static dlsms.wire.command.BookingRules encode(LibraryCommand.SetBookingRules command) {
        return encode(new BookingRules(0, command.scope(), command.values(), command.terms(), new TreeMap<>()));
    }

    /** @throws CorruptDataException if a rule is unknown */
    static BookingRules decode(dlsms.wire.command.BookingRules record) {
        Optional<RuleTerms.Days> days = record.hasFirstDay()
                ? Optional.of(new RuleTerms.Days(
                        LocalDate.ofEpochDay(record.getFirstDay()), LocalDate.ofEpochDay(record.getLastDay())))
                : Optional.empty();
        return new BookingRules(
                record.getNumber(),
                new Scope(record.getBranch(), record.getArea(), record.getGroup()),
                decodeRuleMap(record.getValuesMap(), Function.identity()),
                new RuleTerms(
                        decodeRuleMap(record.getTextsMap(), Function.identity()),
                        days,
                        record.getWeekdaysList().stream().map(DayOfWeek::of).toList(),
                        record.getExplanation()),
                decodeRuleMap(record.getSinceMap(), Micros::toInstant));
    }

    private static <S, V> SortedMap<BookingRule, V> decodeRuleMap(Map<String, S> stored, Function<S, V> decoder) {
        var values = new TreeMap<BookingRule, V>();
        stored.forEach((name, value) -> values.put(
                BookingRule.of(name)
                        .orElseThrow(() -> new CorruptDataException("no rule for booking is called " + name)),
                decoder.apply(value)));
        return values;
    }

    static dlsms.wire.command.PlaceDetails encode(PlaceDetails details) {
        var record = dlsms.wire.command.PlaceDetails.newBuilder()
                .setNumber(details.number())
                .setBranch(details.scope().branch())
                .setArea(details.scope().area())
                .setName(details.name())
                .setFloor(details.floor())
                .setContact(details.contact())
                .setPlan(encode(details.plan()));
        details.library().forEach((detail, value) -> record.putLibrary(detail.name(), value));
        NamedFieldCodec.write(PlaceNameField.namesWithField(details.translatedNames()), record);
        record.putAllOtherNames(PlaceNameField.namesInOtherLanguages(details.translatedNames()));
        if (!details.picture().isEmpty()) {
            record.setPicture(PictureCodec.encode(details.picture()));
        }
        details.screenOutage().ifPresent(outage -> {
            record.setScreensOffSince(Micros.of(outage.since()));
            outage.until().map(Micros::of).ifPresent(record::setScreensOffUntil);
        });
        return record.build();
    }

    static PlaceDetails decode(dlsms.wire.command.PlaceDetails record) {
        return new PlaceDetails(
                record.getNumber(),
                new Scope(record.getBranch(), record.getArea()),
                record.getName(),
                record.getFloor(),
                record.getContact(),
                decode(record.getPlan()),
                decodeLibraryDetails(record.getLibraryMap()),
                ValueCodec.optionalInstant(record.hasScreensOffSince(), record.getScreensOffSince())
                        .map(since -> new PlaceDetails.ScreenOutage(
                                since,
                                ValueCodec.optionalInstant(record.hasScreensOffUntil(), record.getScreensOffUntil()))),
                PlaceNameField.merge(NamedFieldCodec.read(PlaceNameField.values(), record), record.getOtherNamesMap()),
                PictureCodec.decode(record.getPicture()));
    }

    /** @throws CorruptDataException if a detail is unknown */
    private static SortedMap<LibraryDetail, String> decodeLibraryDetails(Map<String, String> record) {
        var details = new TreeMap<LibraryDetail, String>();
        record.forEach((name, value) -> details.put(
                LibraryDetail.of(name)
                        .orElseThrow(() -> new CorruptDataException("no detail of a library is called " + name)),
                value));
        return details;
    }

    static AreaPlan encode(List<PlanShape> plan) {
        var record = AreaPlan.newBuilder();
        plan.forEach(shape -> record.addShapes(AreaPlan.Shape.newBuilder()
                .setKind(shape.kind().name())
                .setX(shape.x())
                .setY(shape.y())
                .setWidth(shape.width())
                .setHeight(shape.height())
                .setText(shape.text())));
        return record.build();
    }

    /** @throws CorruptDataException if the kind of a shape is unknown */
    static List<PlanShape> decode(AreaPlan record) {
        return record.getShapesList().stream()
                .map(shape -> new PlanShape(
                        Arrays.stream(PlanShape.Kind.values())
                                .filter(kind -> kind.name().equals(shape.getKind()))
                                .findFirst()
                                .orElseThrow(() -> new CorruptDataException("no shape is a " + shape.getKind())),
                        shape.getX(),
                        shape.getY(),
                        shape.getWidth(),
                        shape.getHeight(),
                        shape.getText()))
                .toList();
    }

    static ChangePlace encode(LibraryCommand.ChangePlace command) {
        var encoded = ChangePlace.newBuilder()
                .setBranch(command.scope().branch())
                .setArea(command.scope().area());
        command.change().name().ifPresent(encoded::setName);
        command.change().floor().ifPresent(encoded::setFloor);
        command.change().contact().ifPresent(encoded::setContact);
        command.change().plan().map(PlaceCodec::encode).ifPresent(encoded::setPlan);
        command.change().library().forEach((detail, value) -> encoded.putLibrary(detail.name(), value));
        NamedFieldCodec.write(PlaceNameField.namesWithField(command.change().translatedNames()), encoded);
        encoded.putAllOtherNames(
                PlaceNameField.namesInOtherLanguages(command.change().translatedNames()));
        return encoded.build();
    }

    static LibraryCommand decode(ChangePlace command) {
        var change = new PlaceDetails.Change(
                command.hasName() ? Optional.of(command.getName()) : Optional.empty(),
                command.hasFloor() ? Optional.of(command.getFloor()) : Optional.empty(),
                command.hasContact() ? Optional.of(command.getContact()) : Optional.empty(),
                command.hasPlan() ? Optional.of(decode(command.getPlan())) : Optional.empty(),
                decodeLibraryDetails(command.getLibraryMap()),
                PlaceNameField.merge(
                        NamedFieldCodec.read(PlaceNameField.values(), command), command.getOtherNamesMap()));
        return new LibraryCommand.ChangePlace(new Scope(command.getBranch(), command.getArea()), change);
    }
}
