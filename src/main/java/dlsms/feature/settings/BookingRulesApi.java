package dlsms.feature.settings;

import com.google.protobuf.Descriptors.FieldDescriptor;
import dlsms.core.hours.ClockTime;
import dlsms.core.model.BookingRule;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.Revisions;
import dlsms.core.model.state.RuleBook;
import dlsms.core.rules.eligibility.BookingRuleChecks;
import dlsms.service.Call;
import dlsms.service.Inputs;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.BookingRules;
import dlsms.wire.v1.BookingRulesServiceGrpc.BookingRulesServiceImplBase;
import dlsms.wire.v1.BookingRulesTrial;
import dlsms.wire.v1.GetBookingRulesRequest;
import dlsms.wire.v1.ListBookingRulesRequest;
import dlsms.wire.v1.ListBookingRulesResponse;
import dlsms.wire.v1.RuleSource;
import dlsms.wire.v1.TryBookingRulesRequest;
import io.grpc.stub.StreamObserver;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Implements the gRPC service dlsms.v1.BookingRulesService. Each rule maps to the message field of the same name. */
public final class BookingRulesApi extends BookingRulesServiceImplBase {

    private final BookingSettings settings;
    private final RuleTrials trials;

    public BookingRulesApi(BookingSettings settings, RuleTrials trials) {
        this.settings = settings;
        this.trials = trials;
    }

    @Override
    public void listBookingRules(ListBookingRulesRequest request, StreamObserver<ListBookingRulesResponse> to) {
        Replies.send(to, incoming -> toListResponse(settings.all(incoming.read())));
    }

    private static ListBookingRulesResponse toListResponse(BookingSettings.SavedRules saved) {
        var response = ListBookingRulesResponse.newBuilder()
                .setRevision(Revisions.ofRules(saved.rules()))
                .addAllEmptyGroups(saved.emptyGroups());
        for (dlsms.core.model.BookingRules each : saved.rules()) {
            if (each.terms().weekdays().isEmpty()) {
                response.addBookingRules(message(each));
            } else {
                response.addWeekdayRules(message(each));
            }
        }
        return response.build();
    }

    @Override
    public void getBookingRules(GetBookingRulesRequest request, StreamObserver<BookingRules> to) {
        Replies.send(to, incoming -> {
            Optional<LocalDate> day = OpeningHoursProtos.parseOptionalDate("day", request.getDay());
            var scope = new Scope(request.getBranch(), request.getArea(), request.getGroup());
            return message(settings.readEffectiveRules(incoming.read(), scope, day));
        });
    }

    @Override
    public void setBookingRules(BookingRules request, StreamObserver<BookingRules> to) {
        Replies.send(to, incoming -> {
            Call call = incoming.callWithInputHash(request)
                    .withReason(request.getReason())
                    .withExpectedRevision(request.getExpectedRevision());
            return message(settings.set(call, command(request)));
        });
    }

    @Override
    public void tryBookingRules(TryBookingRulesRequest request, StreamObserver<BookingRulesTrial> to) {
        Replies.send(to, incoming -> {
            List<LibraryCommand.SetBookingRules> inputs = Stream.concat(
                            Stream.of(request.getBookingRules()), request.getMoreBookingRulesList().stream())
                    .map(BookingRulesApi::command)
                    .toList();
            Call call = incoming.read()
                    .withExpectedRevision(request.getBookingRules().getExpectedRevision());
            List<LibraryCommand.SetBookingRules> proposals = settings.complete(call, inputs);
            return message(trials.run(incoming.read(), proposals, request.getDayCount()));
        });
    }

    private static BookingRulesTrial message(RuleTrials.Trial trial) {
        var message = BookingRulesTrial.newBuilder()
                .setSinceTime(Convert.timestamp(trial.since()))
                .setReservationCount(trial.reservations())
                .setRefusedCount(trial.refusedCount())
                .setReservedMinutes(trial.minutes())
                .setFreedMinutes(trial.freedMinutes())
                .addAllEmptyGroups(trial.emptyGroups());
        trial.unevaluatedRules().forEach(rule -> message.addUntriedRules(rule.field()));
        trial.desksReached().forEach((rule, count) -> message.putDesksReached(rule.field(), count));
        trial.conflicts()
                .forEach(conflict -> message.addConflicts(BookingRulesTrial.Conflict.newBuilder()
                        .addAllRules(conflict.rules().stream()
                                .map(BookingRule::field)
                                .toList())
                        .setBranch(conflict.scope().branch())
                        .setArea(conflict.scope().area())
                        .setGroup(conflict.scope().group())
                        .setDay(conflict.day().map(LocalDate::toString).orElse(""))));
        trial.reasons()
                .forEach((refusal, count) -> message.addReasons(BookingRulesTrial.Reason.newBuilder()
                        .setReason(refusal.name())
                        .setCount(count)));
        return message.build();
    }

    private static FieldDescriptor field(BookingRule rule) {
        return BookingRules.getDescriptor().findFieldByName(rule.field());
    }

    static LibraryCommand.SetBookingRules command(BookingRules message) {
        var values = new TreeMap<BookingRule, Integer>();
        var texts = new TreeMap<BookingRule, String>();
        for (BookingRule rule : BookingRule.values()) {
            if (!message.hasField(field(rule))) {
                continue;
            }
            Object value = message.getField(field(rule));
            switch (rule.kind()) {
                case NUMBER -> values.put(rule, (Integer) value);
                case FLAG -> values.put(rule, (Boolean) value ? 1 : 0);
                case TEXT -> texts.put(rule, (String) value);
                case TIME_OF_DAY -> values.put(rule, OpeningHoursProtos.parseTimeOfDay(rule.field(), (String) value));
            }
        }
        var terms = new RuleTerms(
                texts,
                parseDays(message),
                OpeningHoursProtos.parseWeekdays("weekdays", message.getWeekdaysList()),
                message.getExplanation());
        return new LibraryCommand.SetBookingRules(
                new Scope(message.getBranch(), message.getArea(), message.getGroup()), values, terms);
    }

    private static Optional<RuleTerms.Days> parseDays(BookingRules message) {
        return message.getFirstDay().isEmpty() && message.getLastDay().isEmpty()
                ? Optional.empty()
                : Optional.of(new RuleTerms.Days(
                        Inputs.date("first_day", message.getFirstDay()),
                        Inputs.date("last_day", message.getLastDay())));
    }

    public static BookingRules message(dlsms.core.model.BookingRules rules) {
        var message = BookingRules.newBuilder()
                .setBranch(rules.scope().branch())
                .setArea(rules.scope().area())
                .setGroup(rules.scope().group())
                .addAllWeekdays(OpeningHoursProtos.toWeekdayProtos(rules.terms().weekdays()))
                .setExplanation(rules.terms().explanation());
        rules.terms()
                .days()
                .ifPresent(days -> message.setFirstDay(days.first().toString())
                        .setLastDay(days.last().toString()));
        rules.terms().texts().forEach((rule, text) -> message.setField(field(rule), text));
        rules.values()
                .forEach((rule, value) -> message.setField(
                        field(rule),
                        switch (rule.kind()) {
                            case TIME_OF_DAY -> ClockTime.format(value);
                            case FLAG -> value > 0;
                            case NUMBER, TEXT -> value;
                        }));
        return message.build();
    }

    public static BookingRules message(RuleBook.EffectiveRules effectiveRules) {
        var message = message(effectiveRules.rules()).toBuilder();
        BookingRuleChecks.checkGroup(effectiveRules.rules())
                .ifPresent(
                        rejection -> message.setGroupRefusal(rejection.refusal().name()));
        effectiveRules.sources().forEach((rule, set) -> {
            RuleSource.Builder source = message.addSourcesBuilder()
                    .setRule(rule.field())
                    .setBranch(set.scope().branch())
                    .setArea(set.scope().area())
                    .setGroup(set.scope().group())
                    .addAllWeekdays(
                            OpeningHoursProtos.toWeekdayProtos(set.terms().weekdays()))
                    .setExplanation(set.terms().explanation());
            set.terms()
                    .days()
                    .ifPresent(days -> source.setFirstDay(days.first().toString())
                            .setLastDay(days.last().toString()));
            Optional.ofNullable(set.since().get(rule)).map(Convert::timestamp).ifPresent(source::setSetTime);
        });
        return message.build();
    }
}
